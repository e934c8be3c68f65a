package io.binnacle.cluster.maintenance;

/// How the storage quota is chosen.
public sealed interface QuotaSetting {

  /// The quota that an administrator has set.
  ///
  /// @param bytes the quota; 0 for none
  record Fixed(long bytes) implements QuotaSetting {}

  /// The quota of a store-only node: that of its etcd endpoint, which enforces it.
  ///
  /// @param bytes the quota; 0 for none
  record OfEtcd(long bytes) implements QuotaSetting {}

  /// The default: the most data that fits into the heap. Small objects take more heap for their
  /// size. If they fill the heap, the server refuses more data before the quota is reached.
  ///
  /// @param heapBytes the maximum size of the heap
  /// @param share the part of that data which this quota is for, up to 1
  record FitsHeap(long heapBytes, double share) implements QuotaSetting {
    public FitsHeap(long heapBytes) {
      this(heapBytes, 1);
    }

    /// The least heap that a byte of data takes. Objects of 500 KB take so little, since the stores
    /// keep their values in files; objects of 1.6 KB take about three times as much.
    private static final double HEAP_BYTES_PER_DATA_BYTE = 0.6;

    /// The heap that a server without data takes.
    private static final long EMPTY_SERVER_BYTES = 64L << 20;

    /// The share of the heap that data may fill; the rest is for requests and the garbage
    /// collector.
    private static final double DATA_SHARE = 0.75;

    private static final long MIN_QUOTA = 16L << 20;

    /// The least space that the quota leaves above the existing data, as a share of that data.
    /// Otherwise data from an earlier release, or from a time with a larger heap, could stop all
    /// writes.
    private static final double HEADROOM = 0.25;

    /// @param dataBytes the size of the data when the server starts
    public long bytes(long dataBytes) {
      long fitting =
          (long) (share * (DATA_SHARE * heapBytes - EMPTY_SERVER_BYTES) / HEAP_BYTES_PER_DATA_BYTE);
      long grown = (long) (dataBytes * (1 + HEADROOM));
      return Math.max(MIN_QUOTA, Math.max(fitting, grown));
    }
  }
}
