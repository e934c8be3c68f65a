/// A scheduler plugin that keeps the pods of different tenants on different nodes.
@NullMarked
package io.binnacle.examples.tenant;

import org.jspecify.annotations.NullMarked;
