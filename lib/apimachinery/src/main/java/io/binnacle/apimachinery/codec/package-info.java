/// Decodes and encodes JSON, YAML and Kubernetes' protobuf, byte for byte and with the error
/// messages of the Go libraries that kube-apiserver uses.
@NullMarked
package io.binnacle.apimachinery.codec;

import org.jspecify.annotations.NullMarked;
