package io.binnacle.kernel.registry;

import java.util.function.Function;

/// A watch event about one object. Immutable and thread-safe.
///
/// @param object the object after the change; for a deletion its last state, with the revision of
///   the deletion
/// @param hasManyWatchers whether other watchers may get the same event at about the same time
public record WatchEvent(Type type, ObjectVersion object, boolean hasManyWatchers) {

  /// The types of events about objects.
  public enum Type {
    ADDED,
    MODIFIED,
    DELETED
  }

  private record FrameName(Type type, Object format) {}

  public long revision() {
    return object.revision();
  }

  /// The event encoded in a format; once for all watchers that get it at about the same time.
  ///
  /// @param format identifies the encoding; equal formats mean equal bytes
  public byte[] frame(Object format, Function<WatchEvent, byte[]> encoder) {
    return hasManyWatchers
        ? object.shared(new FrameName(type, format), () -> encoder.apply(this))
        : encoder.apply(this);
  }
}
