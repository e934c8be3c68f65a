package io.binnacle.connections;

/// The limit of a request's header fields, and estimates of their memory.
public final class HeaderLimits {
  /// Impersonation and authenticating proxies send one field for each group.
  public static final int MAX_FIELDS = 10_000;

  /// The field, its two strings, and its entry in a map by name.
  private static final int BYTES_PER_FIELD = 256;

  private HeaderLimits() {}

  /// Estimates the memory of headers in a parser, whose buffers grow by doubling.
  public static long heapSizeInParser(long characters, int fields) {
    return 2 * characters + heapSize(characters, fields);
  }

  /// Estimates the memory of parsed headers, with one copy of their text.
  public static long heapSize(long characters, int fields) {
    return 2 * characters + (long) BYTES_PER_FIELD * fields;
  }
}
