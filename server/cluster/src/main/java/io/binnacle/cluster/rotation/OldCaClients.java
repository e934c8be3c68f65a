package io.binnacle.cluster.rotation;

import io.binnacle.tls.CaRotation;
import io.binnacle.tls.RotationPhase;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javax.security.auth.x500.X500Principal;

/// Notes the clients that still show certificates of the old CA after the switch: the end of the
/// rotation would lock them out. Thread-safe.
public final class OldCaClients {
  private static final int MAX_NOTED = 1000;
  private static final int MAX_SUBJECT_LENGTH = 200;

  private final Clock clock;
  private final Map<X500Principal, Instant> lastSeen = new ConcurrentHashMap<>();
  private volatile Optional<CaRotation> switched = Optional.empty();

  public OldCaClients(Clock clock) {
    this.clock = clock;
  }

  /// Notes a request.
  ///
  /// @param chain its verified client certificate and intermediate CAs; not empty
  public void note(List<X509Certificate> chain) {
    if (isOld(chain) && lastSeen.size() < MAX_NOTED) {
      lastSeen.put(chain.getFirst().getSubjectX500Principal(), clock.instant());
    }
  }

  /// Returns whether a client needs the old CA; never outside the phase after the switch.
  boolean isOld(List<X509Certificate> chain) {
    Optional<CaRotation> rotation = switched;
    // A certificate of the new CA may come with the cross certificate, of the old one.
    return rotation.isPresent()
        && hasIssuer(chain, rotation.get().oldCa())
        && !hasIssuer(chain, rotation.get().newCa());
  }

  private static boolean hasIssuer(List<X509Certificate> chain, X509Certificate ca) {
    X500Principal name = ca.getSubjectX500Principal();
    return chain.stream().anyMatch(link -> link.getIssuerX500Principal().equals(name));
  }

  /// @param rotation the one that this server is in
  void setRotation(Optional<CaRotation> rotation) {
    switched = rotation.filter(current -> current.phase() == RotationPhase.SWITCHED);
  }

  /// Returns and forgets when each client was last seen, by the subject of its certificate.
  Map<String, Instant> drain() {
    Map<String, Instant> drained = new HashMap<>();
    for (X500Principal subject : List.copyOf(lastSeen.keySet())) {
      Instant seen = lastSeen.remove(subject);
      if (seen != null) {
        drained.put(printable(subject), seen.truncatedTo(ChronoUnit.SECONDS));
      }
    }
    return drained;
  }

  private static String printable(X500Principal subject) {
    String name = subject.getName().replaceAll("\\p{Cc}", "?");
    return name.substring(0, Math.min(name.length(), MAX_SUBJECT_LENGTH));
  }
}
