/// Validates the kinds of `admissionregistration.k8s.io`, `apiregistration.k8s.io` and
/// `certificates.k8s.io`.
@NullMarked
package io.binnacle.kernel.validation.registration;

import org.jspecify.annotations.NullMarked;
