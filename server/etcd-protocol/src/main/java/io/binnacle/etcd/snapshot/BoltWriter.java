package io.binnacle.etcd.snapshot;

import static io.binnacle.etcd.snapshot.BoltFormat.BUCKET_HEADER_BYTES;
import static io.binnacle.etcd.snapshot.BoltFormat.ELEMENT_BYTES;
import static io.binnacle.etcd.snapshot.BoltFormat.META_BYTES;
import static io.binnacle.etcd.snapshot.BoltFormat.PAGE_HEADER_BYTES;

import io.binnacle.spi.value.Bytes;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/// Writes a bbolt file from its first byte to its last. The pages are laid out beforehand by the
/// lengths of the rows; a value is asked for when its page is written.
final class BoltWriter {
  private static final long FREELIST = 2;

  /// A node takes more rows, and so more pages, while more than this part of it would be empty.
  private static final int MAX_UNUSED_PART = 8;

  private final int pageSize;

  /// The nodes of all trees, in the order of their pages.
  private final List<Node> nodes = new ArrayList<>();

  private final long root;
  private long pages = FREELIST + 1;

  /// A key with a value that is made when it is needed.
  record Row(Bytes key, int valueLength, Supplier<byte[]> value) {
    static Row of(byte[] key, byte[] value) {
      return new Row(Bytes.wrap(key), value.length, () -> value);
    }
  }

  private enum NodeType {
    BRANCH,
    LEAF,
    LEAF_OF_BUCKETS
  }

  /// @param rows for a branch the first key of each child, with its page as the value
  private record Node(long page, NodeType type, List<Row> rows) {}

  /// @param buckets the rows of each bucket, in the order of their keys
  BoltWriter(int pageSize, Map<String, List<Row>> buckets) {
    this.pageSize = pageSize;
    List<Row> rows = new ArrayList<>();
    new TreeMap<>(buckets)
        .forEach((name, content) -> rows.add(Row.of(Bytes.utf8(name).toArray(), bucket(content))));
    this.root = layOut(NodeType.LEAF_OF_BUCKETS, rows);
  }

  /// Returns the size of the file.
  long size() {
    return pages * pageSize;
  }

  void writeTo(OutputStream out) throws IOException {
    out.write(metaPage(0));
    out.write(metaPage(1));
    out.write(buffer(pageSize).putLong(FREELIST).putShort(BoltFormat.FREELIST_PAGE).array());
    for (Node node : nodes) {
      int count = pageCount(node);
      out.write(put(buffer(count * pageSize), node, count - 1).array());
    }
  }

  /// Returns the value of a bucket. A small one has its rows in it, as bbolt writes it.
  private byte[] bucket(List<Row> rows) {
    Node inline = new Node(0, NodeType.LEAF, rows);
    long length = length(inline);
    if (length > pageSize / 4) {
      return buffer(BUCKET_HEADER_BYTES).putLong(layOut(NodeType.LEAF, rows)).array();
    }
    ByteBuffer value = buffer(BUCKET_HEADER_BYTES + (int) length).position(BUCKET_HEADER_BYTES);
    return put(value, inline, 0).array();
  }

  /// Gives pages to one level of a tree and to the branches above it, and returns the root.
  private long layOut(NodeType type, List<Row> rows) {
    // bbolt expects two children or more in a branch.
    int fewest = type == NodeType.BRANCH ? 2 : 1;
    List<Row> children = new ArrayList<>();
    int start = 0;
    while (true) {
      int end = start;
      long length = PAGE_HEADER_BYTES;
      while (end < rows.size()) {
        long next = length(type, rows.get(end));
        if (isFull(length, next) && end - start >= fewest && rows.size() - end >= fewest) {
          break;
        }
        length += next;
        end++;
      }
      Node node = new Node(pages, type, rows.subList(start, end));
      nodes.add(node);
      pages += pageCount(node);
      if (start == 0 && end == rows.size()) {
        return node.page();
      }
      children.add(
          Row.of(
              rows.get(start).key().unsafeArray(),
              buffer(Long.BYTES).putLong(node.page()).array()));
      if (end == rows.size()) {
        return layOut(NodeType.BRANCH, children);
      }
      start = end;
    }
  }

  /// Whether a node of this length should end before the next row.
  private boolean isFull(long length, long nextRow) {
    long capacity = Math.ceilDiv(length, pageSize) * pageSize;
    long unused = capacity - length;
    return nextRow > unused && unused <= capacity / MAX_UNUSED_PART;
  }

  private int pageCount(Node node) {
    return Math.toIntExact(Math.ceilDiv(length(node), pageSize));
  }

  private static long length(Node node) {
    return PAGE_HEADER_BYTES + node.rows().stream().mapToLong(r -> length(node.type(), r)).sum();
  }

  private static long length(NodeType type, Row row) {
    return ELEMENT_BYTES + row.key().length() + (type == NodeType.BRANCH ? 0L : row.valueLength());
  }

  private static ByteBuffer put(ByteBuffer page, Node node, int followingPages) {
    boolean isBranch = node.type() == NodeType.BRANCH;
    page.putLong(node.page())
        .putShort(isBranch ? BoltFormat.BRANCH_PAGE : BoltFormat.LEAF_PAGE)
        .putShort((short) node.rows().size())
        .putInt(followingPages);
    int data = page.position() + node.rows().size() * ELEMENT_BYTES;
    for (Row row : node.rows()) {
      int offset = data - page.position();
      page.put(data, row.key().unsafeArray());
      data += row.key().length();
      if (isBranch) {
        page.putInt(offset).putInt(row.key().length()).put(row.value().get());
      } else {
        page.putInt(node.type() == NodeType.LEAF_OF_BUCKETS ? BoltFormat.BUCKET_ELEMENT : 0)
            .putInt(offset)
            .putInt(row.key().length())
            .putInt(row.valueLength())
            .put(data, row.value().get());
        data += row.valueLength();
      }
    }
    return page;
  }

  private byte[] metaPage(int number) {
    byte[] meta =
        buffer(META_BYTES)
            .putInt(BoltFormat.MAGIC)
            .putInt(BoltFormat.VERSION)
            .putInt(pageSize)
            .putInt(0) // Flags.
            .putLong(root)
            .putLong(0) // The counter of the root bucket.
            .putLong(FREELIST)
            .putLong(pages)
            .putLong(number) // The transaction, whose last bit is its meta page.
            .array();
    return buffer(pageSize)
        .putLong(number)
        .putShort(BoltFormat.META_PAGE)
        .position(PAGE_HEADER_BYTES)
        .put(meta)
        .putLong(BoltFormat.metaChecksum(meta))
        .array();
  }

  private static ByteBuffer buffer(int length) {
    return ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
  }
}
