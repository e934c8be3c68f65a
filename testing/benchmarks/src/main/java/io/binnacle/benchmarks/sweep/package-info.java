/// The benchmark `sweep`: many short tasks, on Binnacle and on upstream Kubernetes.
@NullMarked
package io.binnacle.benchmarks.sweep;

import org.jspecify.annotations.NullMarked;
