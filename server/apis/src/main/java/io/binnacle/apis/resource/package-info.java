/// The group `resource.k8s.io`: the kinds of dynamic resource allocation.
@NullMarked
package io.binnacle.apis.resource;

import org.jspecify.annotations.NullMarked;
