package io.binnacle.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.kernel.access.CertificateVerifier.Refused;
import io.binnacle.kernel.access.CertificateVerifier.Verdict;
import io.binnacle.kernel.access.CertificateVerifier.Verified;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ClientCertificatesTest {
  private static final Instant NOW = Wish.NOW;
  private static final Duration DAY = Duration.ofDays(1);

  private static List<X509Certificate> chain(CertificateAndKey... identities) {
    return Arrays.stream(identities).map(CertificateAndKey::certificate).toList();
  }

  private static Verdict verify(CertificateAndKey ca, Instant now, List<X509Certificate> shown) {
    return new ClientCertificates(() -> chain(ca), Clock.fixed(now, ZoneOffset.UTC), _ -> {})
        .verify(shown);
  }

  /// @param used how many of the certificates shown lead to the CA; 0 when they do not
  /// @param reason a part of what the log tells
  record Case(
      String name, CertificateAndKey ca, List<X509Certificate> shown, int used, String reason) {
    @Override
    public String toString() {
      return name;
    }
  }

  static Stream<Case> cases() throws Exception {
    CertificateAndKey root = Wish.ca("ca", 2).selfSigned();
    CertificateAndKey foreign = Wish.ca("other", 2).selfSigned();
    CertificateAndKey forged = Wish.ca("ca", 2).selfSigned();
    CertificateAndKey middle = Wish.ca("middle", 0).signedBy(root);
    CertificateAndKey late =
        Wish.ca("late", 0).valid(NOW.minus(DAY), NOW.minusSeconds(1)).signedBy(root);
    CertificateAndKey serving =
        Wish.ca("serving", 0).usable(KeyPurposeId.id_kp_serverAuth).signedBy(root);
    CertificateAndKey deep = Wish.ca("deep", 0).signedBy(middle);
    CertificateAndKey alice = Wish.client("alice").signedBy(root);
    CertificateAndKey below = Wish.client("bob").signedBy(middle);
    String unsigned = "it is not signed by a valid CA for client certificates";
    return Stream.of(
        new Case("good", root, chain(alice), 1, ""),
        new Case("with its authority", root, chain(alice, root), 1, ""),
        new Case("with what does not belong to it", root, chain(alice, foreign, middle), 1, ""),
        new Case(
            "expired",
            root,
            chain(Wish.client("a").valid(NOW.minus(DAY), NOW.minusSeconds(1)).signedBy(root)),
            0,
            "it expired at 2026-04-30T23:59:59Z"),
        new Case(
            "in its last second",
            root,
            chain(Wish.client("a").valid(NOW.minus(DAY), NOW).signedBy(root)),
            1,
            ""),
        new Case(
            "not yet valid",
            root,
            chain(Wish.client("a").valid(NOW.plusSeconds(1), NOW.plus(DAY)).signedBy(root)),
            0,
            "it is not valid before 2026-05-01T00:00:01Z"),
        new Case("of a foreign authority", root, chain(alice(foreign), foreign), 0, unsigned),
        new Case(
            "of an authority of the same name", root, chain(alice(forged), forged), 0, unsigned),
        new Case("signed by itself", root, chain(Wish.client("a").selfSigned()), 0, unsigned),
        new Case("of an intermediate authority", root, chain(below, middle), 2, ""),
        new Case("in another order", root, chain(below, foreign, root, middle), 2, ""),
        new Case("without its intermediate authority", root, chain(below), 0, unsigned),
        new Case(
            "of an expired intermediate authority", root, chain(alice(late), late), 0, unsigned),
        new Case("signed by another client", root, chain(alice(alice), alice), 0, unsigned),
        new Case("too far below", root, chain(alice(deep), deep, middle), 0, "path"),
        new Case(
            "for servers only",
            root,
            chain(Wish.client("a").usable(KeyPurposeId.id_kp_serverAuth).signedBy(root)),
            0,
            "extended key usage"),
        new Case(
            "of an authority for servers",
            root,
            chain(alice(serving), serving),
            0,
            "extended key usage"),
        new Case(
            "for whatever it is", root, chain(Wish.client("a").usable().signedBy(root)), 1, ""),
        new Case(
            "for everything",
            root,
            chain(Wish.client("a").usable(KeyPurposeId.anyExtendedKeyUsage).signedBy(root)),
            1,
            ""),
        new Case(
            "signed with SHA-1",
            root,
            chain(Wish.client("a").by("SHA1withECDSA").signedBy(root)),
            0,
            unsigned));
  }

  private static CertificateAndKey alice(CertificateAndKey issuer) throws Exception {
    return Wish.client("alice").signedBy(issuer);
  }

  @ParameterizedTest
  @MethodSource("cases")
  void acceptsOnlyChainsThatLeadToCa(Case one) {
    Verdict verdict = verify(one.ca(), NOW, one.shown());
    if (one.used() > 0) {
      assertThat(verdict).isInstanceOf(Verified.class);
      List<X509Certificate> chain = ((Verified) verdict).chain();
      assertThat(chain).hasSize(one.used()).first().isEqualTo(one.shown().getFirst());
      assertThat(one.shown()).containsAll(chain);
    } else {
      assertThat(verdict)
          .isInstanceOfSatisfying(
              Refused.class,
              refused -> assertThat(refused.reason()).contains("CN=").contains(one.reason()));
    }
  }

  @ParameterizedTest
  @MethodSource("cases")
  void aCachedVerdictEqualsTheFirstOne(Case one) {
    ClientCertificates certificates =
        new ClientCertificates(() -> chain(one.ca()), Clock.fixed(NOW, ZoneOffset.UTC), _ -> {});
    Verdict first = certificates.verify(one.shown());

    assertThat(certificates.verify(one.shown())).isEqualTo(first);
  }

  @Test
  void aVerdictHoldsOnlyForTheSameCertificates() throws Exception {
    CertificateAndKey root = Wish.ca("ca", 1).selfSigned();
    CertificateAndKey middle = Wish.ca("middle", 0).signedBy(root);
    CertificateAndKey alice = alice(middle);
    ClientCertificates certificates =
        new ClientCertificates(() -> chain(root), Clock.fixed(NOW, ZoneOffset.UTC), _ -> {});

    assertThat(certificates.verify(chain(alice, middle))).isInstanceOf(Verified.class);
    assertThat(certificates.verify(chain(alice))).isInstanceOf(Refused.class);
    assertThat(certificates.verify(chain(alice(alice), middle))).isInstanceOf(Refused.class);
  }

  @Test
  void acceptsClientWithoutCertificate() throws Exception {
    assertThat(verify(Wish.ca("ca", 0).selfSigned(), NOW, List.of()))
        .isEqualTo(new Verified(List.of()));
  }

  @Test
  void rejectsCertificateOfExpiredCa() throws Exception {
    CertificateAndKey root = Wish.ca("ca", 0).valid(NOW.minus(DAY), NOW).selfSigned();
    List<X509Certificate> shown = chain(alice(root));
    assertThat(verify(root, NOW, shown)).isInstanceOf(Verified.class);
    assertThat(verify(root, NOW.plusSeconds(1), shown)).isInstanceOf(Refused.class);
  }

  /// Each could be the issuer of each: there are more ways through them than could be tried.
  @Test
  @Timeout(60)
  void certificatesThatSignEachOtherAreNotFollowed() throws Exception {
    CertificateAndKey root = Wish.ca("ca", 0).selfSigned();
    CertificateAndKey ring = Wish.ca("ring", 100).selfSigned();
    List<X509Certificate> shown = new ArrayList<>(chain(alice(ring)));
    for (int i = 0; i < 50; i++) {
      shown.add(Wish.ca("ring", 100).signedBy(ring).certificate());
    }
    assertThat(verify(root, NOW, shown)).isInstanceOf(Refused.class);
  }

  @Test
  void cachesVerdictUntilChainValidityChanges() throws Exception {
    CertificateAndKey root = Wish.ca("ca", 0).selfSigned();
    Instant end = NOW.plusSeconds(20);
    List<X509Certificate> shown =
        chain(Wish.client("alice").valid(NOW.plusSeconds(10), end).signedBy(root));
    HandClock clock = new HandClock(NOW);
    List<Duration> left = new ArrayList<>();
    ClientCertificates certificates = new ClientCertificates(() -> chain(root), clock, left::add);
    assertThat(certificates.verify(shown)).isInstanceOf(Refused.class);
    clock.set(NOW.plusSeconds(10));
    Verdict verified = certificates.verify(shown);
    assertThat(verified).isInstanceOf(Verified.class);
    clock.set(end);
    assertThat(certificates.verify(List.copyOf(shown))).isEqualTo(verified);
    clock.set(end.plusMillis(1));
    Verdict refused = certificates.verify(shown);
    assertThat(refused).isInstanceOf(Refused.class);
    assertThat(certificates.verify(shown)).isSameAs(refused);
    clock.set(NOW.plusSeconds(15));
    assertThat(certificates.verify(shown)).as("a clock set back").isInstanceOf(Verified.class);
    assertThat(left).containsExactly(Duration.ofSeconds(10), Duration.ZERO, Duration.ofSeconds(5));
  }
}
