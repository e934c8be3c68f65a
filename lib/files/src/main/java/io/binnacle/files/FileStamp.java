package io.binnacle.files;

import java.time.Duration;

/// A file's attributes, and whether they prove that what was read from it is still current. A file
/// that has just changed can change again within the resolution of its timestamp, so only a later
/// read can be kept. The age is measured here, because the file system's clock may differ.
///
/// @param attributes any value that includes a timestamp of the file
/// @param since when the attributes were first seen, by [System#nanoTime]
/// @param isSettled whether a read from now on sees every change that has these attributes
public record FileStamp(Object attributes, long since, boolean isSettled) {
  private static final Duration TIMESTAMP_RESOLUTION = Duration.ofSeconds(3);

  /// The stamp of a file that was never read.
  public static final FileStamp NONE = new FileStamp(new Object(), 0, false);

  /// Whether what was read under this stamp is current, given the file's present attributes.
  public boolean isCurrent(Object present) {
    return isSettled && attributes.equals(present);
  }

  /// Returns the stamp for the next read. Take it before that read.
  public FileStamp next(Object present, long nanoTime) {
    return attributes.equals(present)
        ? new FileStamp(present, since, nanoTime - since > TIMESTAMP_RESOLUTION.toNanos())
        : new FileStamp(present, nanoTime, false);
  }
}
