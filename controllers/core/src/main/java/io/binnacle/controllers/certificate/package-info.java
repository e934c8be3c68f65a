/// The controllers that approve, sign and delete CertificateSigningRequests.
@NullMarked
package io.binnacle.controllers.certificate;

import org.jspecify.annotations.NullMarked;
