package io.binnacle.backend.raft.channel;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Checks that the id that another member uses is the one in its certificate. Thread-safe.
///
/// Certificates of earlier releases have no id. During an upgrade, members of both releases connect
/// to each other, so such a certificate is accepted for a member until one with its id was seen.
final class PeerIdentityCheck {
  private final Set<String> seen = ConcurrentHashMap.newKeySet();

  /// Returns the error if the certificate is not that of the member.
  ///
  /// @param member the id that the other end uses
  /// @param certificateId the id in its certificate, which the cluster's authority signed
  Optional<String> error(String member, Optional<String> certificateId) {
    if (certificateId.isEmpty()) {
      return seen.contains(member)
          ? Optional.of(
              "its certificate has no member ID, but member "
                  + member
                  + " has already used one with an ID")
          : Optional.empty();
    }
    if (!certificateId.get().equals(member)) {
      return Optional.of(
          "its certificate belongs to member " + certificateId.get() + ", not " + member);
    }
    seen.add(member);
    return Optional.empty();
  }
}
