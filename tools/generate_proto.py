"""Write each proto/*_pb2.py(i) from the .proto files, or say which are stale.

Generated code may not be newer than the protobuf runtime that loads it, so it is always written by the one
pinned compiler below (in a throwaway environment), whose protobuf version is the least that pyproject.toml
allows. The check compares what the code *describes* with what any installed compiler makes of the .proto files.
"""

from __future__ import annotations

import subprocess
import sys
import tempfile
import venv
from importlib import import_module
from pathlib import Path

ROOT = Path(__file__).parent.parent
COMPILER = "grpcio-tools==1.73.1"
"""Stamps its output with protobuf 6.31.0, the minimum in pyproject.toml."""


def generate_proto(check: bool) -> list[str]:
    """Return the paths of the stale files. Without `check`, regenerate them with the pinned compiler."""
    stale = [path for path in sorted(ROOT.glob("bdops/**/proto/*.proto")) if _described(path) != _compiled(path)]
    if stale and not check:
        with tempfile.TemporaryDirectory(prefix="bdops-proto-") as folder:
            venv.create(folder, with_pip=True)
            python = Path(folder) / "bin" / "python"
            subprocess.run([python, "-m", "pip", "install", "--quiet", COMPILER], check=True)
            _compile(python, [path.relative_to(ROOT) for path in stale])
    return [str(path.with_name(f"{path.stem}_pb2.py").relative_to(ROOT)) for path in stale]


def _compile(python: Path, sources: list[Path]) -> None:
    command = [python, "-m", "grpc_tools.protoc", "-I.", "--python_out=.", "--pyi_out=.", *sources]
    subprocess.run(command, check=True, cwd=ROOT)


def _described(path: Path) -> object:
    """Return the descriptor in the committed code, or None if there is no such code."""
    from google.protobuf.descriptor_pb2 import FileDescriptorProto

    name = ".".join(path.relative_to(ROOT).with_suffix("").parts) + "_pb2"
    if not path.with_name(f"{path.stem}_pb2.py").exists() or not path.with_name(f"{path.stem}_pb2.pyi").exists():
        return None
    return FileDescriptorProto.FromString(import_module(name).DESCRIPTOR.serialized_pb)


def _compiled(path: Path) -> object:
    """Return the descriptor that the installed compiler produces from the .proto file."""
    from google.protobuf.descriptor_pb2 import FileDescriptorSet

    with tempfile.TemporaryDirectory(prefix="bdops-proto-") as folder:
        out = Path(folder) / "descriptors"
        source = path.relative_to(ROOT)
        command = [sys.executable, "-m", "grpc_tools.protoc", "-I.", f"--descriptor_set_out={out}", source]
        subprocess.run(command, check=True, cwd=ROOT)
        descriptor = FileDescriptorSet.FromString(out.read_bytes()).file[0]
    messages = list(descriptor.message_type)
    while messages:  # JSON names occur only in the compiler's output.
        message = messages.pop()
        messages += message.nested_type
        for field in message.field:
            field.ClearField("json_name")
    return descriptor


if __name__ == "__main__":
    stale_files = generate_proto(check="--check" in sys.argv[1:])
    print("\n".join(stale_files) or "up to date")
    sys.exit(1 if stale_files and "--check" in sys.argv[1:] else 0)
