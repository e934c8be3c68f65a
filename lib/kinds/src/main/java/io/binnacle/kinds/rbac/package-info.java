/// The rules of RBAC roles, which the authorizer and the escalation check must interpret alike.
@NullMarked
package io.binnacle.kinds.rbac;

import org.jspecify.annotations.NullMarked;
