/// The group `admissionregistration.k8s.io`: webhook configurations, admission policies and their
/// bindings.
@NullMarked
package io.binnacle.apis.admissionregistration;

import org.jspecify.annotations.NullMarked;
