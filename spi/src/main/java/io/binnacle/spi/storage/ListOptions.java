package io.binnacle.spi.storage;

/// The options of a list.
///
/// @param read the options of the read
/// @param limit the maximum number of entries in a page; 0 for no limit
/// @param keysOnly whether to omit the values
public record ListOptions(ReadOptions read, int limit, boolean keysOnly) {
  public ListOptions {
    if (limit < 0) {
      throw new IllegalArgumentException("limit " + limit);
    }
  }

  public static ListOptions latest() {
    return new ListOptions(ReadOptions.latest(), 0, /* keysOnly= */ false);
  }
}
