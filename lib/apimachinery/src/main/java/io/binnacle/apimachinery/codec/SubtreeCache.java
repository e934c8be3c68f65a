package io.binnacle.apimachinery.codec;

import io.binnacle.apimachinery.cache.SlotTable;
import io.binnacle.spi.value.Value;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// Caches the objects and lists that recur within stored objects, such as the containers and the
/// managed fields of the pods of one template. They are parsed once, and all trees share them.
///
/// An object or a list ends with its own bracket, so a document that continues with the JSON of an
/// entry has that value there. The name of the member and its first bytes decide the slot.
///
/// Unlike the known objects of writes, the entries are shared between namespaces and control
/// planes. No request body is looked up here, and a hit saves only the parsing of at most 2 KiB.
/// Thread-safe.
final class SubtreeCache {
  private static final int SLOTS = 512;

  /// The shortest JSON that is cached, and the number of bytes that decide the slot.
  private static final int MIN_BYTES = 24;

  private static final int MAX_BYTES = 2048;

  /// A value with its JSON.
  static final class Entry {
    private final byte[] json;
    private final Value value;

    private Entry(byte[] json, Value value) {
      this.json = json;
      this.value = value;
    }

    Value value() {
      return value;
    }

    int length() {
      return json.length;
    }
  }

  private static final SlotTable<Entry> ENTRIES = new SlotTable<>(SLOTS);

  /// The checksum of the JSON that was last offered to each slot.
  private static final int[] OFFERED = new int[SLOTS];

  private SubtreeCache() {}

  /// Returns the hash for the value of a member, which begins at `start`.
  static int hash(String name, byte[] json, int start) {
    int hash = name.hashCode();
    for (int i = start; i < Math.min(start + MIN_BYTES, json.length); i++) {
      hash = 31 * hash + json[i];
    }
    return hash;
  }

  /// Returns the entry whose JSON begins at `start`; null if the slot has none or another.
  static @Nullable Entry find(int hash, byte[] json, int start) {
    Entry entry = ENTRIES.candidate(hash);
    return entry != null
            && entry.length() <= json.length - start
            && Arrays.equals(entry.json, 0, entry.length(), json, start, start + entry.length())
        ? entry
        : null;
  }

  /// Caches a value when it is offered twice in a row, so that unique values displace nothing.
  static void offer(int hash, byte[] json, int start, int end, Value value) {
    if (end - start < MIN_BYTES || end - start > MAX_BYTES) {
      return;
    }
    CRC32C crc = new CRC32C();
    crc.update(json, start, end - start);
    int checksum = (int) crc.getValue();
    int slot = ENTRIES.slot(hash);
    if (OFFERED[slot] == checksum) {
      ENTRIES.put(hash, new Entry(Arrays.copyOfRange(json, start, end), value));
    }
    OFFERED[slot] = checksum;
  }
}
