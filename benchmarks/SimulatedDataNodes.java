import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import org.apache.hadoop.conf.Configurable;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.hdfs.HdfsConfiguration;
import org.apache.hadoop.hdfs.client.BlockReportOptions;
import org.apache.hadoop.hdfs.protocol.Block;
import org.apache.hadoop.hdfs.server.datanode.DataNode;
import org.apache.hadoop.hdfs.server.datanode.SimulatedFSDataset;
import org.apache.hadoop.metrics2.lib.DefaultMetricsSystem;
import org.apache.hadoop.net.StandardSocketFactory;

/**
 * Runs DataNodes with Hadoop's in-memory storage in one JVM. They hold the blocks that CreateEditsLog wrote.
 *
 * Arguments: a directory, the block pool ID, and ADDRESS:FIRST_BLOCK:LAST_BLOCK for each DataNode.
 */
public class SimulatedDataNodes {
    static final long BLOCK_BYTES = 10;
    static final long GENERATION_STAMP = 1000;

    /** Makes each DataNode register with its own address. */
    public static class BoundSockets extends StandardSocketFactory implements Configurable {
        private Configuration conf;

        @Override public void setConf(Configuration conf) { this.conf = conf; }
        @Override public Configuration getConf() { return conf; }
        @Override public boolean equals(Object other) { return this == other; }
        @Override public int hashCode() { return System.identityHashCode(this); }

        @Override public Socket createSocket() throws IOException {
            Socket socket = super.createSocket();
            socket.bind(new InetSocketAddress(conf.get("dfs.datanode.hostname"), 0));
            return socket;
        }
    }

    public static void main(String[] args) throws Exception {
        DefaultMetricsSystem.setMiniClusterMode(true);
        for (int i = 2; i < args.length; i++) {
            String[] parts = args[i].split(":");
            DataNode datanode = DataNode.createDataNode(null, configuration(args[0], parts[0]));
            while (!datanode.isDatanodeFullyStarted()) {
                Thread.sleep(100);
            }
            List<Block> blocks = new ArrayList<>();
            for (long id = Long.parseLong(parts[1]); id <= Long.parseLong(parts[2]); id++) {
                blocks.add(new Block(id, BLOCK_BYTES, GENERATION_STAMP));
            }
            ((SimulatedFSDataset) datanode.getFSDataset()).injectBlocks(args[1], blocks);
            datanode.triggerBlockReport(new BlockReportOptions.Factory().setIncremental(false).build());
        }
        Thread.currentThread().join();
    }

    static Configuration configuration(String directory, String address) {
        Configuration conf = new HdfsConfiguration();
        conf.set("dfs.datanode.fsdataset.factory", SimulatedFSDataset.class.getName() + "$Factory");
        conf.set("hadoop.rpc.socket.factory.class.default", BoundSockets.class.getName());
        conf.set("dfs.datanode.data.dir", directory + "/" + address + "/1," + directory + "/" + address + "/2");
        // A NameNode in safe mode accepts only the first block report, which must be the triggered one.
        conf.set("dfs.blockreport.initialDelay", "20000s");
        conf.set("dfs.datanode.hostname", address);
        conf.set("dfs.datanode.address", address + ":9866");
        conf.set("dfs.datanode.ipc.address", address + ":9867");
        conf.set("dfs.datanode.http.address", address + ":9864");
        return conf;
    }
}
