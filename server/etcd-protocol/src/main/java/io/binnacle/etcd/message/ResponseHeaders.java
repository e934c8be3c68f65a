package io.binnacle.etcd.message;

import com.google.common.hash.Hashing;
import io.etcd.jetcd.api.ResponseHeader;
import java.nio.charset.StandardCharsets;

/// Makes the headers of one member's responses.
public record ResponseHeaders(long clusterId, long memberId) {
  /// The storage SPI has no terms. Clients only need one that never falls.
  public static final long TERM = 1;

  /// Returns the number by which etcd's messages name a member or a cluster: positive, and the same
  /// on all servers.
  public static long idOf(String name) {
    return Math.max(1, Hashing.sha256().hashString(name, StandardCharsets.UTF_8).asLong() >>> 1);
  }

  public ResponseHeader at(long revision) {
    return ResponseHeader.newBuilder()
        .setClusterId(clusterId)
        .setMemberId(memberId)
        .setRevision(revision)
        .setRaftTerm(TERM)
        .build();
  }
}
