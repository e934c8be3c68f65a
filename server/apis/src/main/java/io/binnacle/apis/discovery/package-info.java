/// The group `discovery.k8s.io`: EndpointSlices.
@NullMarked
package io.binnacle.apis.discovery;

import org.jspecify.annotations.NullMarked;
