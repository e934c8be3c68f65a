package io.binnacle.tls;

import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.List;

/// Certificates of clients for tests that need no files.
///
/// @param certificates believes the good one
/// @param good what a client with a good certificate shows
/// @param foreign what one shows whose certificate is of another CA
public record TestClientCertificates(
    ClientCertificates certificates, List<X509Certificate> good, List<X509Certificate> foreign) {

  public static TestClientCertificates create() throws Exception {
    CertificateAndKey ca = Wish.ca("ca", 0).selfSigned();
    CertificateAndKey other = Wish.ca("other", 0).selfSigned();
    return new TestClientCertificates(
        new ClientCertificates(
            () -> List.of(ca.certificate()), Clock.fixed(Wish.NOW, ZoneOffset.UTC), _ -> {}),
        List.of(Wish.client("alice").signedBy(ca).certificate()),
        List.of(Wish.client("alice").signedBy(other).certificate()));
  }
}
