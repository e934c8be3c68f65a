package io.binnacle.kernel.registry;

import java.util.OptionalLong;
import java.util.function.Supplier;

/// A revision that includes everything that was committed before the current request began. The
/// first read of a plugin gets it from the store, which in a cluster takes a round trip to a
/// quorum. The request's other reads only wait until the cache has it. Confined to the request's
/// thread.
public final class ReadBarrier {
  private static final ScopedValue<ReadBarrier> CURRENT = ScopedValue.newInstance();

  private OptionalLong revision = OptionalLong.empty();

  private ReadBarrier() {}

  /// Handles a request with a barrier of its own.
  public static <T> T during(Supplier<T> request) {
    try {
      return ScopedValue.where(CURRENT, new ReadBarrier()).call(request::get);
    } finally {
      // A plugin of an enclosing request has sent this one. It must see what it has written, or
      // what its write conflicted with.
      if (CURRENT.isBound()) {
        CURRENT.get().revision = OptionalLong.empty();
      }
    }
  }

  /// Returns the revision; empty before the first read, and outside of a request.
  static OptionalLong revision() {
    return CURRENT.isBound() ? CURRENT.get().revision : OptionalLong.empty();
  }

  /// Records the revision of a consistent read on this thread.
  static void reached(long revision) {
    if (CURRENT.isBound()) {
      CURRENT.get().revision = OptionalLong.of(revision);
    }
  }
}
