/// The group `node.k8s.io`: RuntimeClasses.
@NullMarked
package io.binnacle.apis.node;

import org.jspecify.annotations.NullMarked;
