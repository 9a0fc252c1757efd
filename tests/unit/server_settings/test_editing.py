"""Edits of configuration files, and the commands that apply them."""

from __future__ import annotations

import subprocess

import pytest

from bdops.server_settings.editing import apply_edits, plan_edits
from bdops.server_settings.file_commands import file_change, restore_command, write_command
from bdops.server_settings.formats import parse_settings

XML = """\
<?xml version="1.0"?>
<configuration>
  <!-- <property><name>a</name><value>0</value></property> -->
  <property>
    <name> a </name>
    <value>1</value>
    <description>Kept.</description>
  </property>
  <property><name>b</name><value>2</value></property>
</configuration>
"""
NEW_PROPERTY = "  <property>\n    <name>c</name>\n    <value>x&lt;y</value>\n  </property>\n"


@pytest.mark.parametrize(
    ("file_format", "text", "changes", "expected"),
    [
        ("properties", "# a=0\na = 1\nab=2\n", {"a": "3"}, "# a=0\na = 3\nab=2\n"),
        ("properties", "a:1\r\nb 2\r\n", {"b": "3", "c": "4"}, "a:1\r\nb 3\r\nc=4\r\n"),
        ("properties", "a=1", {"b": "2"}, "a=1\nb=2\n"),
        ("properties", "a=1", {"a": "2", "b": "2"}, "a=2\nb=2\n"),
        ("properties", "a=1,\\\n  b=2\nb=5\n", {"b": "6"}, "a=1,\\\n  b=2\nb=6\n"),
        ("properties", "a=1,\\\r\n  2\r\nb=5\r\n", {"a": None}, "b=5\r\n"),
        ("properties", "# ends in \\\na=1\na=2\n", {"a": "3"}, "# ends in \\\na=3\na=3\n"),
        ("properties", "a\n", {"a": "C:\\é"}, "a=C:\\\\\\u00e9\n"),
        ("properties", "a=1\n", {"a": "1", "b": None}, "a=1\n"),
        ("properties", "", {"a": ""}, "a=\n"),
        ("yaml", "a.b: 1  # why\n", {"a.b": "20%"}, "a.b: 20%  # why\n"),
        ("yaml", "a:\n  b: 1\n  c: 2\n", {"a.b": "x: y", "a.d": "3"}, 'a:\n  b: "x: y"\n  c: 2\na.d: 3\n'),
        ("yaml", "a:\n  b:\n    c: 1\n# next\nd: 2\n", {"a.b.c": None}, "# next\nd: 2\n"),
        ("yaml", "a:\n  b: 1 # why\n  c: 2\n", {"a.b": None}, "a:\n   # why\n  c: 2\n"),
        ("yaml", "a:\r\n  - x\r\n  - y\r\n# next\r\nb: 1\r\n", {"a": "x,z"}, "a: [x, z]\r\n# next\r\nb: 1\r\n"),
        ("yaml", "\ufeff# é\na: '1'\nb:\n", {"a": "2", "b": "null"}, '\ufeff# é\na: 2\nb: "null"\n'),
        ("yaml", "# only comments", {"a": "1"}, "# only comments\na: 1\n"),
        ("xml", XML, {"a": "5"}, XML.replace(">1<", ">5<")),
        ("xml", XML, {"b": None}, XML.replace("  <property><name>b</name><value>2</value></property>\n", "")),
        ("xml", XML, {"c": "x<y"}, XML.replace("</configuration>", NEW_PROPERTY + "</configuration>")),
    ],
)
def test_only_the_named_keys_change(file_format, text, changes, expected):
    assert apply_edits(text, plan_edits(file_format, text, changes)) == expected


@pytest.mark.parametrize(
    ("file_format", "text", "changes"),
    [
        ("properties", "a=1\\", {"b": "2"}),
        ("yaml", "a: &x 1\nb: *x\n", {"a": "2"}),
        ("yaml", "{a: 1}\n", {"b": "2"}),
        ("yaml", "a: [\n", {"a": "2"}),
        ("yaml", "a.b: 1\na:\n  b: 2\n", {"a.b": "3"}),
        ("xml", "<configuration/>", {"a": "1"}),
        ("xml", "<configuration><property>", {"a": "1"}),
    ],
)
def test_a_file_that_cannot_be_edited_exactly_is_rejected(file_format, text, changes):
    with pytest.raises(ValueError, match=r"\w"):
        plan_edits(file_format, text, changes)


def test_a_syntax_error_quotes_nothing_from_the_file():
    with pytest.raises(ValueError, match="line") as error:
        parse_settings("yaml", 'a: 1\npassword: "canary\nb: [\n')
    assert "canary" not in str(error.value)


class TestCommands:
    OLD = b"# caf\xe9 \xc3\xa9\r\npassword=canary\r\na=1\r\nb=2"

    @pytest.fixture
    def file(self, tmp_path):
        real = tmp_path / "real's file"
        real.write_bytes(self.OLD)
        real.chmod(0o440)
        (tmp_path / "link").symlink_to(real)
        return tmp_path / "link"

    @pytest.fixture
    def commands(self, file):
        text = self.OLD.decode("utf-8", "surrogateescape")
        edits = plan_edits("properties", text, {"a": "$(id) %s '", "b": None, "c": "-n"})
        change = file_change(str(file), text, edits)
        return write_command(change, text, edits), restore_command(change)

    @staticmethod
    def run(argv):
        return subprocess.run(argv, capture_output=True, check=False).returncode

    def test_both_can_be_repeated_and_keep_the_link_and_the_mode(self, file, commands):
        write, restore = commands
        assert "canary" not in " ".join((*write, *restore))
        assert [self.run(restore), self.run(write), self.run(write)] == [0, 0, 0]
        assert file.read_bytes() == b"# caf\xe9 \xc3\xa9\r\npassword=canary\r\na=$(id) %s '\r\n\r\nc=-n\r\n"
        assert file.is_symlink()
        assert [path.stat().st_mode & 0o777 for path in file.parent.iterdir()] == [0o440] * 3
        assert [self.run(restore), self.run(restore)] == [0, 0]
        assert file.read_bytes() == self.OLD
        assert len(list(file.parent.iterdir())) == 2

    @pytest.mark.parametrize("written", [False, True])
    def test_neither_overwrites_a_later_change(self, file, commands, written):
        write, restore = commands
        assert not written or self.run(write) == 0
        file.chmod(0o640)
        file.write_text("other=1\n")
        assert [self.run(write), self.run(restore)] == [1, int(written)]
        assert file.read_text() == "other=1\n"
