/// Decodes and encodes JSON, YAML and Kubernetes' protobuf, byte for byte and with the error
/// messages of the Go libraries that kube-apiserver uses. The only package that depends on Jackson.
@NullMarked
package io.binnacle.apimachinery.codec;

import org.jspecify.annotations.NullMarked;
