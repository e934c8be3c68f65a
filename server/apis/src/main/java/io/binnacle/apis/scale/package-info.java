/// The subresource `scale` of the built-in workloads.
@NullMarked
package io.binnacle.apis.scale;

import org.jspecify.annotations.NullMarked;
