package io.binnacle.tls;

import io.binnacle.apimachinery.cache.BoundedCache;
import io.binnacle.apimachinery.hash.Sha256;
import io.binnacle.kernel.access.CertificateVerifier;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.value.Bytes;
import io.binnacle.x509.Signatures;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateParsingException;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Date;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Verifies the client certificates of API requests. They are verified at every request, as in
/// kube-apiserver, so that an expired certificate is refused on open connections too. Thread-safe.
public final class ClientCertificates implements CertificateVerifier {
  private static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";
  private static final String ANY_USAGE = "2.5.29.37.0";
  private static final int MAX_SUBJECT_LENGTH = 200;

  /// Twice the kubelets of the largest cluster. They take turns to renew their Leases, so in a
  /// cache that is too small for all of them, each verdict is evicted before its next use.
  private static final int MAX_VALID = 10_000;

  private static final int MAX_INVALID = 1024;

  private final Supplier<List<X509Certificate>> cas;
  private final Clock clock;
  private final Consumer<Duration> remainingValidity;
  private final Consumer<List<X509Certificate>> accepted;

  /// The verdicts by [#fingerprint]. Separate caches, so that many invalid certificates cannot
  /// evict the valid ones.
  private final BoundedCache<Bytes, CachedVerdict> validCache = new BoundedCache<>(MAX_VALID);

  private final BoundedCache<Bytes, CachedVerdict> invalidCache = new BoundedCache<>(MAX_INVALID);

  /// A result and the period for which it holds, in which no certificate of the chain becomes valid
  /// or expires. Does not keep the client's certificates, which can be large.
  ///
  /// @param refusal empty if the certificates are valid
  /// @param chain the positions of the [Verified#chain] among the presented certificates
  /// @param trusted the CAs that were trusted then
  private record CachedVerdict(
      Optional<Refused> refusal,
      List<Integer> chain,
      Instant from,
      Instant until,
      List<X509Certificate> trusted) {
    Verdict verdict(List<X509Certificate> presented) {
      return refusal.isPresent()
          ? refusal.get()
          : new Verified(chain.stream().map(presented::get).toList());
    }

    boolean isCurrent(Instant now, List<X509Certificate> nowTrusted) {
      return !now.isBefore(from) && now.isBefore(until) && trusted.equals(nowTrusted);
    }
  }

  /// @param cas the CAs for client certificates, which may change
  /// @param remainingValidity receives, at every request with a valid certificate, how long the
  ///   certificate remains valid
  public ClientCertificates(
      Supplier<List<X509Certificate>> cas, Clock clock, Consumer<Duration> remainingValidity) {
    this(cas, clock, remainingValidity, _ -> {});
  }

  /// @param accepted receives, at every request with a valid certificate, its [Verified#chain]
  public ClientCertificates(
      Supplier<List<X509Certificate>> cas,
      Clock clock,
      Consumer<Duration> remainingValidity,
      Consumer<List<X509Certificate>> accepted) {
    this.cas = cas;
    this.clock = clock;
    this.remainingValidity = remainingValidity;
    this.accepted = accepted;
  }

  @Override
  public Verdict verify(List<X509Certificate> presented) {
    if (presented.isEmpty()) {
      return new Verified(List.of());
    }
    Instant now = clock.instant();
    Verdict verdict = cachedOrNewVerdict(presented, now);
    if (verdict instanceof Verified(List<X509Certificate> chain)) {
      accepted.accept(chain);
      remainingValidity.accept(
          Duration.between(now, presented.getFirst().getNotAfter().toInstant()));
    }
    return verdict;
  }

  private Verdict cachedOrNewVerdict(List<X509Certificate> presented, Instant now) {
    List<X509Certificate> trusted = cas.get();
    Bytes key;
    try {
      key = fingerprint(presented);
    } catch (CertificateEncodingException e) {
      return refused(presented.getFirst(), "it cannot be encoded");
    }
    CachedVerdict cached = validCache.find(key).or(() -> invalidCache.find(key)).orElse(null);
    if (cached != null && cached.isCurrent(now, trusted)) {
      return cached.verdict(presented);
    }
    Verdict verdict = verifyChain(presented, trusted, now);
    CachedVerdict entry = cachedVerdict(verdict, presented, trusted, now);
    boolean verified = verdict instanceof Verified;
    (verified ? invalidCache : validCache).remove(key);
    (verified ? validCache : invalidCache).put(key, entry);
    return verdict;
  }

  /// The encoding of a certificate begins with its length, so they need no separator.
  private static Bytes fingerprint(List<X509Certificate> certificates)
      throws CertificateEncodingException {
    MessageDigest digest = Sha256.newDigest();
    for (X509Certificate certificate : certificates) {
      digest.update(certificate.getEncoded());
    }
    return Bytes.wrap(digest.digest());
  }

  private static CachedVerdict cachedVerdict(
      Verdict verdict,
      List<X509Certificate> presented,
      List<X509Certificate> trusted,
      Instant now) {
    Instant from = Instant.MIN;
    Instant until = Instant.MAX;
    for (X509Certificate certificate :
        Stream.concat(presented.stream(), trusted.stream()).toList()) {
      // `notAfter` is inclusive.
      Instant end = certificate.getNotAfter().toInstant().plusNanos(1);
      for (Instant change : List.of(certificate.getNotBefore().toInstant(), end)) {
        if (change.isAfter(now)) {
          until = change.isBefore(until) ? change : until;
        } else {
          from = change.isAfter(from) ? change : from;
        }
      }
    }
    return switch (verdict) {
      case Verified(List<X509Certificate> chain) ->
          new CachedVerdict(
              Optional.empty(),
              chain.stream().map(presented::indexOf).toList(),
              from,
              until,
              trusted);
      case Refused refused ->
          new CachedVerdict(Optional.of(refused), List.of(), from, until, trusted);
    };
  }

  /// Builds chains from the trusted CAs down to the client certificate. So signatures are only
  /// checked with keys that are trusted already, whatever certificates a client sends.
  private static Verdict verifyChain(
      List<X509Certificate> presented, List<X509Certificate> trusted, Instant now) {
    X509Certificate clientCertificate = presented.getFirst();
    Optional<String> error = validityError(clientCertificate, now);
    if (error.isPresent()) {
      return refused(clientCertificate, error.get());
    }
    String reason = "it is not signed by a valid CA for client certificates";
    Set<X509Certificate> remaining = new LinkedHashSet<>(presented);
    Queue<List<X509Certificate>> chains = new ArrayDeque<>();
    trusted.stream()
        .filter(ca -> validityError(ca, now).isEmpty())
        .forEach(ca -> chains.add(List.of(ca)));
    while (!chains.isEmpty()) {
      List<X509Certificate> issuers = chains.remove();
      for (X509Certificate candidate : List.copyOf(remaining)) {
        if (!hasSigned(issuers.getFirst(), candidate)) {
          continue;
        }
        List<X509Certificate> chain = new ArrayList<>(List.of(candidate));
        chain.addAll(issuers);
        if (candidate.equals(clientCertificate)) {
          error = chainError(chain, now);
          if (error.isEmpty()) {
            return new Verified(chain.subList(0, chain.size() - 1));
          }
          reason = error.get();
        } else {
          remaining.remove(candidate);
          if (candidate.getBasicConstraints() >= 0 && validityError(candidate, now).isEmpty()) {
            chains.add(chain);
          }
        }
      }
    }
    return refused(clientCertificate, reason);
  }

  private static Refused refused(X509Certificate certificate, String reason) {
    String subject = certificate.getSubjectX500Principal().getName();
    String shortened =
        subject.length() > MAX_SUBJECT_LENGTH ? subject.substring(0, MAX_SUBJECT_LENGTH) : subject;
    return new Refused("the client certificate \"" + shortened + "\" is invalid: " + reason);
  }

  private static Optional<String> validityError(X509Certificate certificate, Instant now) {
    Instant begin = certificate.getNotBefore().toInstant();
    Instant end = certificate.getNotAfter().toInstant();
    if (now.isBefore(begin)) {
      return Optional.of("it is not valid before " + begin);
    }
    return now.isAfter(end) ? Optional.of("it expired at " + end) : Optional.empty();
  }

  private static boolean hasSigned(X509Certificate issuer, X509Certificate certificate) {
    // Go, and so kube-apiserver, does not accept SHA-1 signatures.
    return certificate.getIssuerX500Principal().equals(issuer.getSubjectX500Principal())
        && !certificate.getSigAlgName().startsWith("SHA1")
        && Signatures.isSignedBy(certificate, issuer);
  }

  /// Checks the constraints and usages of a chain whose signatures and dates are valid.
  ///
  /// @param chain the client certificate, its intermediate CAs and the trusted one
  private static Optional<String> chainError(List<X509Certificate> chain, Instant now) {
    int last = chain.size() - 1;
    try {
      if (!chain.stream().allMatch(ClientCertificates::isForClients)) {
        return Optional.of("its extended key usage, or that of its issuer, is not client auth");
      }
      PKIXParameters parameters =
          new PKIXParameters(Set.of(new TrustAnchor(chain.get(last), null)));
      parameters.setRevocationEnabled(false);
      parameters.setDate(Date.from(now));
      CertPathValidator.getInstance("PKIX")
          .validate(
              CertificateFactory.getInstance("X.509").generateCertPath(chain.subList(0, last)),
              parameters);
      return Optional.empty();
    } catch (GeneralSecurityException | RuntimeException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  /// Returns whether a certificate may be used for client authentication; without an extended key
  /// usage it may be used for everything.
  private static boolean isForClients(X509Certificate certificate) {
    try {
      Collection<String> usages = certificate.getExtendedKeyUsage();
      return usages == null || usages.contains(CLIENT_AUTH) || usages.contains(ANY_USAGE);
    } catch (CertificateParsingException e) {
      return false;
    }
  }
}
