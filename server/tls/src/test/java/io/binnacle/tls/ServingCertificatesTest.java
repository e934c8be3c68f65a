package io.binnacle.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.tls.ServingCertificates.NamedIdentity;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServingCertificatesTest {
  private static ServingCertificates certificates;

  private static ServingIdentity identity(CertificateAuthority ca, String subject, String... names)
      throws Exception {
    CertificateAndKey issued = ca.issueServing(subject, List.of(names));
    return new ServingIdentity(List.of(issued.certificate()), issued.key());
  }

  @BeforeAll
  static void create() throws Exception {
    CertificateAuthority ca = CertificateAuthority.create("ca", Clock.systemUTC());
    ServingIdentity standard = identity(ca, "standard", "api.example.com", "10.0.0.1");
    ServingIdentity own = identity(ca, "own", "localhost", "kubernetes", "api.example.com");
    ServingIdentity wildcard = identity(ca, "wildcard", "*.example.org", "b.example.net");
    ServingIdentity named = identity(ca, "named", "unused.example.org");
    certificates =
        new ServingCertificates(
            () -> standard,
            List.of(
                new NamedIdentity(() -> wildcard, List.of()),
                new NamedIdentity(() -> named, List.of("a.example.org", "*.Example.NET"))),
            () -> own);
  }

  @ParameterizedTest
  @CsvSource({
    ",standard",
    "api.example.com,standard",
    "unknown.example.com,standard",
    "localhost,own",
    "KUBERNETES,own",
    "x.example.org,wildcard",
    "x.y.example.org,standard",
    "a.example.org,named",
    "unused.example.org,wildcard",
    "b.example.net,wildcard",
    "c.example.net,named",
  })
  void selectsCertificateBySni(@org.jspecify.annotations.Nullable String name, String chosen) {
    assertThat(
            certificates
                .choose(Optional.ofNullable(name))
                .certificate()
                .getSubjectX500Principal()
                .getName())
        .isEqualTo("CN=" + chosen);
  }
}
