"""Parse Hadoop configuration files such as hdfs-site.xml and hive-site.xml."""

from __future__ import annotations

import re
from xml.etree import ElementTree

_OTHER_ENCODING = re.compile(r"(?i)encoding\s*=\s*[\"'](?!utf-8|iso-8859-1|us-ascii)")
# XML 1.1 adds only references to control characters, and names and line ends beyond ASCII.
_XML_1_1 = re.compile(r"\ufeff?<\?xml\s+version\s*=\s*.1\.1")
_ONLY_IN_1_1 = re.compile(r"&#|[^\x00-\x7f\ufeff]")
# A file in UTF-32 or EBCDIC begins with one of these (XML 1.0, appendix F).
_OTHER_STARTS = (b"\0\0\xfe\xff", b"\xff\xfe\0\0", b"\0\0\0<", b"<\0\0\0", "<?xm".encode("cp037"))


class NotXml(ValueError):
    """A file that Java cannot parse either. The message has the line and column, but none of the content."""


def parse_site_xml(text: str, *, trimmed: bool = True) -> dict[str, str]:
    """Return the file's properties. Raises ValueError.

    If a key occurs twice, the last value wins unless an earlier one is final (`Configuration.loadProperty`).
    """
    values: dict[str, str] = {}
    final = set()
    for element in _root(text).iter("property"):
        if (key := _field(element, "name").strip()) not in final:
            values[key] = _field(element, "value") or values.get(key, "")
        if _field(element, "final") == "true":
            final.add(key)
    return {key: value.strip() if trimmed else value for key, value in values.items()}


def has_includes(text: str) -> bool:
    """Return whether the file includes others with XInclude. Raises ValueError."""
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
        raise ValueError("its encoding is unknown") from None
