/// The group `rbac.authorization.k8s.io`: roles, their bindings, and the check against privilege
/// escalation.
@NullMarked
package io.binnacle.apis.rbac;

import org.jspecify.annotations.NullMarked;
