/// The subresource `scale` of the built-in workloads.
@NullMarked
package io.binnacle.kernel.apis.scale;

import org.jspecify.annotations.NullMarked;
