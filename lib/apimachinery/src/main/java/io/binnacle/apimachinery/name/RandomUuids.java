package io.binnacle.apimachinery.name;

import java.nio.ByteBuffer;
import java.util.UUID;
import java.util.random.RandomGenerator;

/// Makes random UUIDs: the uids of objects, audit IDs and the IDs of tokens.
public final class RandomUuids {
  private static final int BYTES = 16;

  private RandomUuids() {}

  /// Returns a UUID of version 4, in which some bits are fixed (RFC 9562).
  public static UUID next(RandomGenerator random) {
    // A `SecureRandom` locks and hashes for each call, and two longs would take four calls.
    byte[] bytes = new byte[BYTES];
    random.nextBytes(bytes);
    ByteBuffer bits = ByteBuffer.wrap(bytes);
    long high = (bits.getLong() & ~0xf000L) | 0x4000L;
    long low = (bits.getLong() >>> 2) | Long.MIN_VALUE;
    return new UUID(high, low);
  }
}
