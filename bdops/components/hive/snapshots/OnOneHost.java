import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Paths;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/**
 * Starts a server of Hive 2 or 3 as if it had a host of its own. Arguments: the address, the main class.
 *
 * <p>Its metastore has no setting for the address to listen on, and Java 8 does not know jdk.net.hosts.file.
 */
public final class OnOneHost {
    public static void main(String[] args) throws Exception {
        Object addresses = field(InetAddress.class, "impl").get(null);
        field(addresses.getClass(), "anyLocalAddress").set(addresses, InetAddress.getByName(args[0]));

        if (System.getProperty("java.specification.version").equals("1.8")) {
            useHostsFile();
        }
        Class.forName(args[1]).getMethod("main", String[].class).invoke(null, (Object) new String[0]);
    }

    private static void useHostsFile() throws Exception {
        List<String> hosts = Files.readAllLines(Paths.get(System.getProperty("jdk.net.hosts.file")));
        Class<?>[] service = {Class.forName("sun.net.spi.nameservice.NameService")};
        InvocationHandler handler = (self, method, asked) -> resolved(hosts, asked[0]);
        Object names = Proxy.newProxyInstance(OnOneHost.class.getClassLoader(), service, handler);
        field(InetAddress.class, "nameServices").set(null, Collections.singletonList(names));
    }

    /** The addresses of a name, or the name of an address. */
    private static Object resolved(List<String> hosts, Object asked) throws UnknownHostException {
        for (String line : hosts) {
            List<String> words = Arrays.asList(line.split(" "));
            byte[] address = InetAddress.getByName(words.get(0)).getAddress();
            if (words.contains(asked)) {
                return new InetAddress[] {InetAddress.getByAddress((String) asked, address)};
            }
            if (asked instanceof byte[] && Arrays.equals((byte[]) asked, address)) {
                return words.get(1);
            }
        }
        throw new UnknownHostException(asked.toString());
    }

    private static Field field(Class<?> owner, String name) throws NoSuchFieldException {
        Field found = owner.getDeclaredField(name);
        found.setAccessible(true);
        return found;
    }
}
