"""Reads manifest files for the control API, which parses them."""

import codecs
from collections.abc import Iterable
from pathlib import Path

from pytest_binnacle.host import BinnacleError


def read_manifests(paths: Iterable[Path]) -> list[dict[str, str]]:
    return [{"source": str(file), "text": _text(file)} for path in paths for file in _files(path)]


def _files(path: Path) -> list[Path]:
    if not path.is_dir():
        return [path]
    files = sorted(file for file in path.glob("[!.]*") if file.suffix in (".yaml", ".yml", ".json") and file.is_file())
    if not files:
        raise BinnacleError(f"cannot load {path}: the directory has no .yaml, .yml or .json file")
    return files


def _text(file: Path) -> str:
    try:
        content = file.read_bytes()
        # PowerShell redirects output as UTF-16.
        return content.decode("utf-16" if content[:2] in (codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE) else "utf-8-sig")
    except OSError as error:
        raise BinnacleError(f"cannot load {file.absolute()}: {error.strerror}") from None
    except UnicodeDecodeError as error:
        raise BinnacleError(f"cannot load {file}: invalid text at byte {error.start}. Save it as UTF-8.") from None
