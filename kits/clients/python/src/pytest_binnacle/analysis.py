"""Looks for the bugs of operators during a test, if BINNACLE_ANALYZE is set."""

import os
import warnings
from collections.abc import Iterator
from contextlib import contextmanager

import pytest

from pytest_binnacle.control_plane import ControlPlane

_VARIABLE = "BINNACLE_ANALYZE"


class AnalysisWarning(UserWarning):
    """The analysis of a test has findings."""


@contextmanager
def analyze_if_wanted(plane: ControlPlane) -> Iterator[None]:
    mode = os.environ.get(_VARIABLE)
    if not mode:
        yield
        return
    if mode not in ("warn", "fail"):
        pytest.fail(f'{_VARIABLE}: "{mode}" is not warn or fail', pytrace=False)
    plane._request("POST", "analysis")
    yield
    if plane._closed:
        return
    analysis = plane._request("GET", "analysis")
    message = f"the analysis found:\n{analysis['text']}"
    if analysis["problems"] and mode == "fail":
        pytest.fail(message, pytrace=False)
    if analysis["text"]:
        warnings.warn(message, AnalysisWarning, stacklevel=1)
