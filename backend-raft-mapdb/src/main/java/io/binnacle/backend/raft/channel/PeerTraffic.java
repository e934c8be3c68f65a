package io.binnacle.backend.raft.channel;

import java.util.concurrent.atomic.LongAdder;

/// Counts the bytes that a member exchanges with the others, without those of TLS. Thread-safe.
public final class PeerTraffic {
  /// The length, type, number and kind of a frame.
  private static final int FRAME_HEAD_BYTES = 14;

  private final LongAdder sent = new LongAdder();
  private final LongAdder received = new LongAdder();

  void addSent(int bodyBytes) {
    sent.add(FRAME_HEAD_BYTES + bodyBytes);
  }

  void addReceived(int bodyBytes) {
    received.add(FRAME_HEAD_BYTES + bodyBytes);
  }

  public long sent() {
    return sent.sum();
  }

  public long received() {
    return received.sum();
  }
}
