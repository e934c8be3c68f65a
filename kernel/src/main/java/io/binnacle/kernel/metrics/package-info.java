/// Metrics for Prometheus, with the names of kube-apiserver and etcd that dashboards use. Features
/// keep their metrics in their own packages and register them on the `MetricRegistry`.
@NullMarked
package io.binnacle.kernel.metrics;

import org.jspecify.annotations.NullMarked;
