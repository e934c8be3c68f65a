/// The cluster IPs and node ports of Services: their ranges, and the stored objects that reserve
/// them.
@NullMarked
package io.binnacle.apis.allocation;

import org.jspecify.annotations.NullMarked;
