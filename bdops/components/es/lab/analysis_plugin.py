"""A plugin with three stub text analysis components, which a secured lab needs to store API keys.

The build from Maven Central lacks the `analysis-common` module, but the `.security` index refers to these components
for e-mail addresses. The lab never searches those, so the stubs pass text through unchanged.
"""

from __future__ import annotations

import json
import os
import shutil
import tempfile
import zipfile
from collections.abc import Callable
from pathlib import Path

from bdops.lab import java
from bdops.lab.lab import Lab

FILTERS, TOKENIZERS = ("pattern_capture", "unique"), ("uax_url_email",)
API = "org.elasticsearch.plugin.analysis"

PACKAGE = "standins"  # A plugin becomes a module, whose classes need a package.

FILTER = """\
package standins;
@org.elasticsearch.plugin.NamedComponent("{name}")
public class {kind} implements org.elasticsearch.plugin.analysis.TokenFilterFactory {{
    public org.apache.lucene.analysis.TokenStream create(org.apache.lucene.analysis.TokenStream in) {{ return in; }}
}}
"""
TOKENIZER = """\
package standins;
@org.elasticsearch.plugin.NamedComponent("{name}")
public class {kind} implements org.elasticsearch.plugin.analysis.TokenizerFactory {{
    public org.apache.lucene.analysis.Tokenizer create() {{
        return new org.apache.lucene.analysis.standard.StandardTokenizer();
    }}
}}
"""


def with_plugin(plain: Path, install: Callable[[Path], None]) -> Path:
    """Return a hard-linked copy of the distribution `plain` with a plugin, next to it in the cache."""
    target = plain.with_name(f"{plain.name}-secured")
    if not target.is_dir():
        work = Path(tempfile.mkdtemp(prefix=".elasticsearch-", dir=plain.parent))
        try:
            shutil.copytree(plain, work / target.name, copy_function=os.link, symlinks=True)
            install(work / target.name)
            (work / target.name).rename(target)
        finally:
            shutil.rmtree(work, ignore_errors=True)
    return target


def install(lab: Lab, version: str, home: Path) -> None:
    """Compile the plugin into a distribution's `plugins`."""
    work = home.parent
    sources, classes = work / "sources", work / "classes"
    sources.mkdir()
    kinds = {name: name.title().replace("_", "") for name in (*FILTERS, *TOKENIZERS)}
    for name, kind in kinds.items():
        text = (FILTER if name in FILTERS else TOKENIZER).format(name=name, kind=kind)
        (sources / f"{kind}.java").write_text(text)
    files = [str(file) for file in sorted(sources.iterdir())]
    lab.run_java([java.require("javac"), "-proc:none", "-cp", f"{home}/lib/*", "-d", str(classes), *files])
    plugin = home / "plugins" / "stand-ins"
    plugin.mkdir(parents=True)
    with zipfile.ZipFile(plugin / "stand-ins.jar", "w") as jar:
        for path in sorted((classes / PACKAGE).iterdir()):
            jar.write(path, f"{PACKAGE}/{path.name}")
    about = {
        "name": "stand-ins",
        "description": "what .security names",
        "version": "1",
        "elasticsearch.version": version,
        "java.version": "17",
    }
    (plugin / "stable-plugin-descriptor.properties").write_text("".join(f"{k}={v}\n" for k, v in about.items()))
    named = {
        f"{API}.TokenFilterFactory": {name: f"{PACKAGE}.{kinds[name]}" for name in FILTERS},
        f"{API}.TokenizerFactory": {name: f"{PACKAGE}.{kinds[name]}" for name in TOKENIZERS},
    }
    (plugin / "named_components.json").write_text(json.dumps(named))
