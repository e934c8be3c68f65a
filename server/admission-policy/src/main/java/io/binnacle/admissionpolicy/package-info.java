/// ValidatingAdmissionPolicies and MutatingAdmissionPolicies: matches requests and evaluates their
/// expressions.
@NullMarked
package io.binnacle.admissionpolicy;

import org.jspecify.annotations.NullMarked;
