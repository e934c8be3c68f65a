package io.binnacle.etcd.snapshot;

import static io.binnacle.etcd.snapshot.BoltFormat.BUCKET_HEADER_BYTES;
import static io.binnacle.etcd.snapshot.BoltFormat.ELEMENT_BYTES;
import static io.binnacle.etcd.snapshot.BoltFormat.META_BYTES;
import static io.binnacle.etcd.snapshot.BoltFormat.PAGE_HEADER_BYTES;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;

import io.binnacle.spi.value.Bytes;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteOrder;
import java.util.BitSet;

/// Reads the buckets of a bbolt file. Trusts no number in it: each page is read at most once and no
/// two elements share bytes, so the work is proportional to the size of the file. Confined to one
/// thread.
final class BoltReader {
  private static final ValueLayout.OfShort U16 =
      ValueLayout.JAVA_SHORT_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);
  private static final ValueLayout.OfInt U32 =
      ValueLayout.JAVA_INT_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);
  private static final ValueLayout.OfLong U64 =
      ValueLayout.JAVA_LONG_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);

  private static final int META_PAGE_BYTES = PAGE_HEADER_BYTES + META_BYTES + Long.BYTES;

  /// bbolt's limit.
  private static final int MAX_KEY_BYTES = 32_768;

  /// A branch has two children or more, so no file has a deeper tree.
  private static final int MAX_DEPTH = 64;

  private final MemorySegment file;
  private final Meta meta;
  private final BitSet visited = new BitSet();

  /// Receives the rows of a bucket in the order of their keys.
  @FunctionalInterface
  interface RowVisitor {
    /// @param value a part of the file
    void visit(Bytes key, MemorySegment value) throws SnapshotException;
  }

  /// Returns the visitor for the rows of a bucket.
  @FunctionalInterface
  interface BucketVisitor {
    RowVisitor open(String name);
  }

  private record Meta(long pageSize, long root, long pages, long transaction) {}

  private BoltReader(MemorySegment file, Meta meta) {
    this.file = file;
    this.meta = meta;
  }

  /// Whether a file begins as those of bbolt do.
  static boolean hasMagic(MemorySegment file) {
    return file.byteSize() >= PAGE_HEADER_BYTES + Integer.BYTES
        && file.get(U32, PAGE_HEADER_BYTES) == BoltFormat.MAGIC;
  }

  /// Visits all rows of all buckets.
  static void read(MemorySegment file, BucketVisitor buckets) throws SnapshotException {
    // With one meta page damaged bbolt goes on with the other, which may lack the last writes.
    Meta first = meta(file, 0);
    Meta second = meta(file, first.pageSize());
    Meta newest = second.transaction() > first.transaction() ? second : first;
    if (second.pageSize() != first.pageSize()) {
      throw SnapshotException.damaged("its meta pages have different page sizes");
    }
    if (newest.pages() < 0
        || newest.pages() > Math.min(Integer.MAX_VALUE, file.byteSize() / newest.pageSize())) {
      throw SnapshotException.damaged("it is truncated before its last page");
    }
    BoltReader reader = new BoltReader(file, newest);
    reader
        .new Tree(
            /* hasBuckets= */ true,
            (name, value) -> reader.readBucket(value, buckets.open(name.utf8())))
        .readPage(newest.root(), 0);
  }

  private static Meta meta(MemorySegment file, long offset) throws SnapshotException {
    if (file.byteSize() < offset + META_PAGE_BYTES) {
      throw SnapshotException.damaged("it is truncated within its meta pages");
    }
    MemorySegment meta = file.asSlice(offset + PAGE_HEADER_BYTES);
    long checksum = BoltFormat.metaChecksum(meta.asSlice(0, META_BYTES).toArray(JAVA_BYTE));
    if (meta.get(U32, 0) != BoltFormat.MAGIC || meta.get(U64, META_BYTES) != checksum) {
      throw SnapshotException.damaged("a meta page has a wrong checksum");
    }
    if (meta.get(U32, 4) != BoltFormat.VERSION) {
      throw SnapshotException.notASnapshot("unsupported bbolt version " + unsigned(meta, 4));
    }
    long pageSize = unsigned(meta, 8);
    if (pageSize < META_PAGE_BYTES) {
      throw SnapshotException.damaged("its pages have " + pageSize + " bytes");
    }
    return new Meta(pageSize, meta.get(U64, 16), meta.get(U64, 40), meta.get(U64, 48));
  }

  private void readBucket(MemorySegment bucket, RowVisitor rows) throws SnapshotException {
    if (bucket.byteSize() < BUCKET_HEADER_BYTES) {
      throw SnapshotException.damaged("a bucket has no header");
    }
    Tree tree = new Tree(/* hasBuckets= */ false, rows);
    long root = bucket.get(U64, 0);
    if (root == 0) {
      tree.readLeaf(bucket.asSlice(BUCKET_HEADER_BYTES), "an inline bucket");
    } else {
      tree.readPage(root, 0);
    }
  }

  /// Returns a page with those that follow and belong to it.
  private MemorySegment page(long number) throws SnapshotException {
    String name = "page " + Long.toUnsignedString(number);
    if (number < 2 || number >= meta.pages()) {
      throw SnapshotException.damaged("it refers to " + name + ", which cannot have data");
    }
    MemorySegment page = file.asSlice(number * meta.pageSize());
    long end = number + 1 + unsigned(page, 12);
    if (page.get(U64, 0) != number || end > meta.pages()) {
      throw SnapshotException.damaged(name + " has a wrong header");
    }
    if (!visited.get((int) number, (int) end).isEmpty()) {
      throw SnapshotException.damaged(name + " is used twice");
    }
    visited.set((int) number, (int) end);
    return page.asSlice(0, (end - number) * meta.pageSize());
  }

  private static long unsigned(MemorySegment bytes, long offset) {
    return Integer.toUnsignedLong(bytes.get(U32, offset));
  }

  /// Returns the offset after the last element of a page.
  private static long endOfElements(MemorySegment page, short type, String name)
      throws SnapshotException {
    if (page.byteSize() < PAGE_HEADER_BYTES || page.get(U16, 8) != type) {
      throw SnapshotException.damaged(name + " has a wrong type");
    }
    long end = PAGE_HEADER_BYTES + Short.toUnsignedLong(page.get(U16, 10)) * ELEMENT_BYTES;
    if (end > page.byteSize()) {
      throw SnapshotException.damaged(name + " has more elements than fit into it");
    }
    return end;
  }

  /// One pass through a B+ tree.
  private final class Tree {
    private final boolean hasBuckets;
    private final RowVisitor rows;
    private Bytes lastKey = Bytes.empty();
    private int leafDepth = -1;

    /// @param hasBuckets whether all values are buckets, or none
    Tree(boolean hasBuckets, RowVisitor rows) {
      this.hasBuckets = hasBuckets;
      this.rows = rows;
    }

    void readPage(long number, int depth) throws SnapshotException {
      MemorySegment page = page(number);
      String name = "page " + number;
      if (page.get(U16, 8) == BoltFormat.LEAF_PAGE) {
        if (leafDepth >= 0 && depth != leafDepth) {
          throw SnapshotException.damaged(name + " is a leaf at a wrong depth");
        }
        leafDepth = depth;
        readLeaf(page, name);
        return;
      }
      long end = endOfElements(page, BoltFormat.BRANCH_PAGE, name);
      if (depth == MAX_DEPTH || end == PAGE_HEADER_BYTES) {
        throw SnapshotException.damaged(name + " is a branch that leads to no leaf");
      }
      requireDataAt(page, PAGE_HEADER_BYTES + unsigned(page, PAGE_HEADER_BYTES), end, name);
      for (long element = PAGE_HEADER_BYTES; element < end; element += ELEMENT_BYTES) {
        readPage(page.get(U64, element + 8), depth + 1);
      }
    }

    void readLeaf(MemorySegment page, String name) throws SnapshotException {
      long end = endOfElements(page, BoltFormat.LEAF_PAGE, name);
      if (end == PAGE_HEADER_BYTES
          && page.byteSize() >= end + Long.BYTES
          && page.get(U64, end) != 0) {
        throw SnapshotException.damaged(name + " has elements that it does not count");
      }
      long next = end;
      for (long element = PAGE_HEADER_BYTES; element < end; element += ELEMENT_BYTES) {
        long start = element + unsigned(page, element + 4);
        long keyLength = unsigned(page, element + 8);
        long valueLength = unsigned(page, element + 12);
        requireDataAt(page, start, next, name);
        next = start + keyLength + valueLength;
        if (next > page.byteSize() || keyLength > MAX_KEY_BYTES) {
          throw SnapshotException.damaged(name + " has an element that is too long");
        }
        if (page.get(U32, element) != (hasBuckets ? BoltFormat.BUCKET_ELEMENT : 0)) {
          throw SnapshotException.damaged(name + " has an element of a wrong type");
        }
        Bytes key = Bytes.wrap(page.asSlice(start, keyLength).toArray(JAVA_BYTE));
        if (key.compareTo(lastKey) <= 0) {
          throw SnapshotException.damaged(name + " has keys out of order");
        }
        lastKey = key;
        rows.visit(key, page.asSlice(start + keyLength, valueLength));
      }
    }

    /// bbolt leaves no gap between the elements and their keys and values, so this notices a
    /// damaged count too.
    private static void requireDataAt(MemorySegment page, long start, long expected, String name)
        throws SnapshotException {
      if (start != expected || start > page.byteSize()) {
        throw SnapshotException.damaged(name + " has an element at an invalid offset");
      }
    }
  }
}
