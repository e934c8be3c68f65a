package io.binnacle.etcd.snapshot;

/// The layout of a bbolt file. Numbers are little-endian.
///
/// A file is an array of pages. A page begins with its number (u64), its type (u16), the count of
/// its elements (u16) and the count of following pages that belong to it (u32). Pages 0 and 1 are
/// meta pages; the one of the later transaction is valid. It names the root of a B+ tree whose
/// values are the buckets, each the root of another tree.
///
/// A branch element has the offset of its key, counted from the element (u32), the key's length
/// (u32) and a page (u64). A leaf element has flags, that offset, and the lengths of key and value
/// (u32 each); the value follows the key. A bucket's value has its root page and a counter (u64
/// each). If that page is 0, the bucket's only leaf follows in the value.
final class BoltFormat {
  static final int MAGIC = 0xED0CDAED;
  static final int VERSION = 2;

  static final short BRANCH_PAGE = 0x01;
  static final short LEAF_PAGE = 0x02;
  static final short META_PAGE = 0x04;
  static final short FREELIST_PAGE = 0x10;

  /// The flag of a leaf element whose value is a bucket.
  static final int BUCKET_ELEMENT = 0x01;

  static final int PAGE_HEADER_BYTES = 16;
  static final int ELEMENT_BYTES = 16;
  static final int BUCKET_HEADER_BYTES = 16;

  /// The bytes after the header of a meta page that its checksum covers: magic, version, page size
  /// and flags (u32 each); the root bucket; the page of the free list, the count of pages and the
  /// transaction (u64 each).
  static final int META_BYTES = 56;

  private BoltFormat() {}

  /// Returns the checksum of a meta page: FNV-1a with 64 bits.
  static long metaChecksum(byte[] meta) {
    long hash = 0xcbf29ce484222325L;
    for (byte next : meta) {
      hash = (hash ^ Byte.toUnsignedInt(next)) * 0x100000001b3L;
    }
    return hash;
  }
}
