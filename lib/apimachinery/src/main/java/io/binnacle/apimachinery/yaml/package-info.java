/// A recursive-descent parser for the YAML that Kubernetes accepts: YAML 1.1, with the deviations
/// that `GoYamlTest` records. They concern tabs, indentation, what may follow a document, and the
/// line numbers of errors. Start with `DocumentParser`.
@NullMarked
package io.binnacle.apimachinery.yaml;

import org.jspecify.annotations.NullMarked;
