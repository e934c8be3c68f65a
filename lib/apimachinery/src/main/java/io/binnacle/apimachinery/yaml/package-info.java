/// A YAML parser that accepts and refuses what go-yaml does, with its error messages, since
/// kube-apiserver reads YAML with it. go-yaml differs from YAML's specification and from other
/// libraries in tabs, document ends, encodings and the line numbers of errors.
@NullMarked
package io.binnacle.apimachinery.yaml;

import org.jspecify.annotations.NullMarked;
