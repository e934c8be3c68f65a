package io.binnacle.kernel.metrics;

/// The labels of a request, as in upstream's metrics.
///
/// @param component `apiserver` for resources and discovery, empty for other paths
public record RequestLabels(
    String verb,
    String group,
    String version,
    String resource,
    String subresource,
    String scope,
    String component,
    int code,
    String dryRun) {}
