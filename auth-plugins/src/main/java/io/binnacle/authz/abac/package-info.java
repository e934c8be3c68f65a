/// Allows requests by the policies in a file.
@NullMarked
package io.binnacle.authz.abac;

import org.jspecify.annotations.NullMarked;
