"""The text of an hdfs-site.xml, a hive-site.xml or the like. Pure."""

from __future__ import annotations

import re
from xml.etree import ElementTree

_OTHER_ENCODING = re.compile(r"(?i)encoding\s*=\s*[\"'](?!utf-8|iso-8859-1|us-ascii)")
# It adds to XML 1.0 only references to control characters, and names and line ends beyond ASCII.
_XML_1_1 = re.compile(r"\ufeff?<\?xml\s+version\s*=\s*.1\.1")
_ONLY_IN_1_1 = re.compile(r"&#|[^\x00-\x7f\ufeff]")
# How a file in UTF-32 or EBCDIC begins (XML 1.0, appendix F).
_OTHER_STARTS = (b"\0\0\xfe\xff", b"\xff\xfe\0\0", b"\0\0\0<", b"<\0\0\0", "<?xm".encode("cp037"))


class NotXml(ValueError):
    """Java cannot parse it either. It names the line and the column, and quotes nothing."""


def parse_site_xml(text: str, *, trimmed: bool = True) -> dict[str, str]:
    """What a Hadoop configuration file says. Raises ValueError.

    Of a key that is there twice the last value counts, unless one before it is final (`Configuration.loadProperty`).
    """
    values: dict[str, str] = {}
    final = set()
    for one in _root(text).iter("property"):
        if (key := _field(one, "name").strip()) not in final:
            values[key] = _field(one, "value") or values.get(key, "")
        if _field(one, "final") == "true":
            final.add(key)
    return {key: value.strip() if trimmed else value for key, value in values.items()}


def has_includes(text: str) -> bool:
    """Whether it takes in other files, by XInclude. Raises as `values_in`."""
    return _root(text).find(".//{*}include") is not None


def _field(element: ElementTree.Element, name: str) -> str:
    return element.findtext(name) or element.get(name, "")


def _root(text: str) -> ElementTree.Element:
    data = text.encode("utf-8", "surrogateescape")
    if data.startswith(_OTHER_STARTS):
        raise ValueError("it is in UTF-32 or EBCDIC")
    try:
        return ElementTree.fromstring(data)
    except ElementTree.ParseError as e:
        # Java knows more encodings and XML 1.1, and fetches entities from other files.
        is_newer = _XML_1_1.match(text) and _ONLY_IN_1_1.search(text)
        if is_newer or ("<!DOCTYPE" in text and "entity" in str(e)) or _OTHER_ENCODING.search(text[:200]):
            raise ValueError(str(e)) from None
        raise NotXml(f"it is not valid XML: {e}") from None
    except LookupError:
        raise ValueError("its encoding is not known") from None
