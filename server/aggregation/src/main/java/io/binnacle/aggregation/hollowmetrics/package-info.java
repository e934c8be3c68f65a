/// The Metrics API, `metrics.k8s.io`, for hollow nodes and their pods.
@NullMarked
package io.binnacle.aggregation.hollowmetrics;

import org.jspecify.annotations.NullMarked;
