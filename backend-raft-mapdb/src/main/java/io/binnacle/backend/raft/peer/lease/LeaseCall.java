package io.binnacle.backend.raft.peer.lease;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;

/// A request to the leader for the remaining time of a store lease. Also encodes and decodes the
/// answer.
///
/// @param renew whether to renew the lease for its full TTL first
public record LeaseCall(long leaseId, boolean renew) {
  private static final long NOT_FOUND = -1;

  byte[] encode() {
    return ByteBuffer.allocate(Long.BYTES + 1).putLong(leaseId).put((byte) (renew ? 1 : 0)).array();
  }

  public static LeaseCall decode(byte[] body) throws IOException {
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(body));
    return new LeaseCall(in.readLong(), in.readByte() == 1);
  }

  /// @param remaining empty when there is no such lease
  public static byte[] encodeAnswer(Optional<Duration> remaining) {
    long nanos = remaining.map(Duration::toNanos).orElse(NOT_FOUND);
    return ByteBuffer.allocate(Long.BYTES).putLong(nanos).array();
  }

  /// Returns the remaining time; empty when there is no such lease.
  static Optional<Duration> decodeAnswer(byte[] answer) throws IOException {
    long nanos = new DataInputStream(new ByteArrayInputStream(answer)).readLong();
    return nanos == NOT_FOUND ? Optional.empty() : Optional.of(Duration.ofNanos(nanos));
  }
}
