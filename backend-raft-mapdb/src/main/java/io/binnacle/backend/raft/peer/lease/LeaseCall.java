package io.binnacle.backend.raft.peer.lease;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.OptionalLong;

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

  /// @param remainingNanos empty when there is no such lease
  public static byte[] encodeAnswer(OptionalLong remainingNanos) {
    return ByteBuffer.allocate(Long.BYTES).putLong(remainingNanos.orElse(NOT_FOUND)).array();
  }

  /// Returns the remaining time in nanoseconds; empty when there is no such lease.
  static OptionalLong decodeAnswer(byte[] answer) throws IOException {
    long nanos = new DataInputStream(new ByteArrayInputStream(answer)).readLong();
    return nanos == NOT_FOUND ? OptionalLong.empty() : OptionalLong.of(nanos);
  }
}
