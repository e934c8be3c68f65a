package io.binnacle.apis.core.podspec;

import io.binnacle.apimachinery.validation.ValidatedField;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/// The parts of a pod that the rules of its containers depend on.
///
/// @param volumes the valid volumes, by name
/// @param claims the names of the pod's resource claims
/// @param gracePeriod the termination grace period
/// @param restartPolicy the pod's restart policy
/// @param os the operating system; empty when it is not set
/// @param hostUsers whether the pod runs in the host's user namespace
record PodContext(
    Map<String, ValidatedField> volumes,
    Set<String> claims,
    OptionalLong gracePeriod,
    String restartPolicy,
    boolean hostUsers,
    String os,
    PodValidationOptions options) {}
