package io.binnacle.kernel.access;

import java.util.List;

/// Verifiers for tests whose clients have no certificates.
public final class TestVerifiers {
  public static final CertificateVerifier TRUST_NONE =
      presented ->
          presented.isEmpty()
              ? new CertificateVerifier.Verified(List.of())
              : new CertificateVerifier.Refused("no CA is trusted");

  private TestVerifiers() {}
}
