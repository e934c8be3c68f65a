/// Authentication, impersonation and authorization of requests.
@NullMarked
package io.binnacle.kernel.access;

import org.jspecify.annotations.NullMarked;
