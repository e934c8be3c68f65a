/// Events, of both `v1` and `events.k8s.io/v1`: the two groups serve the same objects.
@NullMarked
package io.binnacle.apis.core.event;

import org.jspecify.annotations.NullMarked;
