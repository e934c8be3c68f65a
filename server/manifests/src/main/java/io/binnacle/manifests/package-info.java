/// Reads manifests and applies those of `--manifests` at startup, including objects that were
/// exported from another cluster.
@NullMarked
package io.binnacle.manifests;

import org.jspecify.annotations.NullMarked;
