/// The group `certificates.k8s.io`: CertificateSigningRequests.
@NullMarked
package io.binnacle.apis.certificates;

import org.jspecify.annotations.NullMarked;
