/// The metrics of kube-apiserver that both the server and plugins report.
@NullMarked
package io.binnacle.apimachinery.metrics;

import org.jspecify.annotations.NullMarked;
