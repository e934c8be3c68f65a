/// The group `coordination.k8s.io`: Leases.
@NullMarked
package io.binnacle.apis.coordination;

import org.jspecify.annotations.NullMarked;
