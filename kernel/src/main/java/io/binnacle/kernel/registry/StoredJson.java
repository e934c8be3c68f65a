package io.binnacle.kernel.registry;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// The JSON of stored objects, which has no resourceVersion. A response is made of parts of it,
/// with the resourceVersion between them, so that the object need not be encoded again. Pure.
final class StoredJson {
  /// The result of [#metadataStart] for an object that does not begin as this server writes it.
  static final short OTHER_LAYOUT = 0;

  private static final byte[][] TYPE_META = {ascii("\"kind\":\""), ascii("\"apiVersion\":\"")};
  private static final byte[] METADATA = ascii("\"metadata\":{");

  /// A list has `kind` and `apiVersion` for all its items.
  private static final byte[] ITEM_START = ascii("{\"metadata\":{\"resourceVersion\":\"");

  static final int MAX_ITEM_START = 64;

  private StoredJson() {}

  static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  /// Returns where the members of `metadata` begin, or [#OTHER_LAYOUT].
  static short metadataStart(byte[] json) {
    int position = endOfTypeMeta(json) + METADATA.length;
    return position < Math.min(json.length, Short.MAX_VALUE)
            && matches(json, position - METADATA.length, METADATA)
            && json[position] != '}'
        ? (short) position
        : OTHER_LAYOUT;
  }

  /// Where the members after `kind` and `apiVersion` begin; 1 when the object does not begin with
  /// those two.
  private static int endOfTypeMeta(byte[] json) {
    int position = 1;
    for (byte[] name : TYPE_META) {
      if (!matches(json, position, name)) {
        return 1;
      }
      position += name.length;
      while (position < json.length && json[position] != '"') {
        position++;
      }
      if (position + 1 >= json.length || json[position + 1] != ',') {
        return 1;
      }
      position += 2;
    }
    return position;
  }

  private static boolean matches(byte[] json, int position, byte[] text) {
    int end = position + text.length;
    return end <= json.length && Arrays.equals(json, position, end, text, 0, text.length);
  }

  /// Returns a stored object with its resourceVersion, between two other texts.
  static byte[] withVersion(
      byte[] before, byte[] json, int metadataStart, long revision, byte[] after) {
    byte[] version = ascii("\"resourceVersion\":\"" + revision + "\",");
    byte[] whole = new byte[before.length + json.length + version.length + after.length];
    int versionStart = before.length + metadataStart;
    int versionEnd = versionStart + version.length;
    System.arraycopy(before, 0, whole, 0, before.length);
    System.arraycopy(json, 0, whole, before.length, metadataStart);
    System.arraycopy(version, 0, whole, versionStart, version.length);
    System.arraycopy(json, metadataStart, whole, versionEnd, json.length - metadataStart);
    System.arraycopy(after, 0, whole, whole.length - after.length, after.length);
    return whole;
  }

  /// Writes the beginning of an object as an item of a list, up to the first stored member of
  /// `metadata`.
  ///
  /// @param buffer has room for [#MAX_ITEM_START] bytes
  /// @return the number of bytes written
  static int putItemStart(long revision, byte[] buffer) {
    int length = itemStartLength(revision);
    System.arraycopy(ITEM_START, 0, buffer, 0, ITEM_START.length);
    buffer[length - 1] = ',';
    buffer[length - 2] = '"';
    int end = length - 2;
    long rest = revision;
    do {
      end--;
      buffer[end] = (byte) ('0' + rest % 10);
      rest /= 10;
    } while (rest > 0);
    return length;
  }

  static int itemStartLength(long revision) {
    int digits = 1;
    for (long rest = revision / 10; rest > 0; rest /= 10) {
      digits++;
    }
    return ITEM_START.length + digits + 2;
  }

  /// Returns an encoded object without `kind` and `apiVersion`.
  static byte[] withoutTypeMeta(byte[] json) {
    int start = endOfTypeMeta(json);
    if (start <= 1) {
      return json;
    }
    byte[] item = Arrays.copyOfRange(json, start - 1, json.length);
    item[0] = '{';
    return item;
  }
}
