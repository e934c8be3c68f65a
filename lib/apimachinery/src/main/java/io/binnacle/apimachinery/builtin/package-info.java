/// The schemas of the Kubernetes types, which the build generates from the official Java client
/// (`src/generator`).
@NullMarked
package io.binnacle.apimachinery.builtin;

import org.jspecify.annotations.NullMarked;
