/// Typed views of Kubernetes objects. Start with [io.binnacle.views.View]; the views themselves are
/// in a package for each API group and version, such as `io.binnacle.views.apps.v1`.
@NullMarked
package io.binnacle.views;

import org.jspecify.annotations.NullMarked;
