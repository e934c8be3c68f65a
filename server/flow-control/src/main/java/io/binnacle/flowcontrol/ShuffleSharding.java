package io.binnacle.flowcontrol;

import io.binnacle.apimachinery.hash.Sha256;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.BitSet;
import java.util.SplittableRandom;

/// Assigns flows to queues by shuffle sharding: each flow gets a hand of queues, and hardly two
/// flows get the same hand. So a busy flow that fills its queues leaves nearly every other flow an
/// empty one.
final class ShuffleSharding {
  private ShuffleSharding() {}

  /// Returns a hash that nobody can choose, not even who chooses the names of users or namespaces.
  static long hash(String schema, String flow) {
    MessageDigest digest = Sha256.newDigest();
    digest.update(schema.getBytes(StandardCharsets.UTF_8));
    digest.update((byte) 0);
    digest.update(flow.getBytes(StandardCharsets.UTF_8));
    return ByteBuffer.wrap(digest.digest()).order(ByteOrder.LITTLE_ENDIAN).getLong();
  }

  /// Returns different numbers below `queues`, chosen by the hash.
  static int[] deal(long hash, int queues, int handSize) {
    SplittableRandom random = new SplittableRandom(hash);
    BitSet dealt = new BitSet();
    int[] hand = new int[Math.min(handSize, queues)];
    for (int size = 0; size < hand.length; ) {
      int queue = random.nextInt(0, queues);
      if (!dealt.get(queue)) {
        dealt.set(queue);
        hand[size++] = queue;
      }
    }
    return hand;
  }
}
