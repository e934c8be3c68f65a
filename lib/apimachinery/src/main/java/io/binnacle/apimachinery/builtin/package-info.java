/// The schemas of the Kubernetes types, from the table of API facts.
@NullMarked
package io.binnacle.apimachinery.builtin;

import org.jspecify.annotations.NullMarked;
