package io.binnacle.kernel.registry;

import io.binnacle.apimachinery.error.ApiErrors;

/// The resourceVersions that [ObjectStore#get] accepts. Operations have already checked the
/// resourceVersions that clients send, with upstream's errors.
public final class ResourceVersions {
  /// Reads the newest object.
  public static final String NEWEST = "";

  /// Reads the object in this server's cache, which may be older.
  public static final String CACHED = "0";

  private ResourceVersions() {}

  /// Parses any other resourceVersion: a revision, and no state before it may be read.
  ///
  /// @throws io.binnacle.apimachinery.error.ApiException 400 when the text is not a revision
  public static long parse(String text) {
    try {
      return Long.parseUnsignedLong(text);
    } catch (NumberFormatException e) {
      throw ApiErrors.badRequest(
          "invalid resource version \"" + text + "\": must be an unsigned integer");
    }
  }
}
