"""A Kubernetes control plane for each pytest test. Request the fixture `control_plane`."""

from pytest_binnacle.analysis import AnalysisWarning
from pytest_binnacle.control_plane import (
    BuiltInFaultWarning,
    Change,
    ControlPlane,
    Fault,
    FaultRule,
    UnmatchedFaultWarning,
    WebhookCertificate,
)
from pytest_binnacle.host import BinnacleError, Host
from pytest_binnacle.program import Program

__all__ = [
    "AnalysisWarning",
    "BinnacleError",
    "BuiltInFaultWarning",
    "Change",
    "ControlPlane",
    "Fault",
    "FaultRule",
    "Host",
    "Program",
    "UnmatchedFaultWarning",
    "WebhookCertificate",
]
