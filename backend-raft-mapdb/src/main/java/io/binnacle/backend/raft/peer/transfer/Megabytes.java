package io.binnacle.backend.raft.peer.transfer;

/// Formats the progress of a transfer in megabytes, e.g. `3 of 10 MB`.
final class Megabytes {
  private static final long BYTES = 1_000_000;

  private Megabytes() {}

  static String format(long done, long total) {
    return rounded(done) + " of " + rounded(total) + " MB";
  }

  private static long rounded(long bytes) {
    return (bytes + BYTES - 1) / BYTES;
  }
}
