/// Writes objects, lists, Tables and watch events as JSON, YAML or protobuf.
@NullMarked
package io.binnacle.kernel.rendering;

import org.jspecify.annotations.NullMarked;
