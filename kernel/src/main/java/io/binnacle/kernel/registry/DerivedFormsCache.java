package io.binnacle.kernel.registry;

import io.binnacle.apimachinery.codec.HeapSize;
import io.binnacle.memory.HeapPlan;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/// Limits the parsed values and encodings in the [DerivedForms] of all objects: drops those that
/// were not used for some seconds, or when together they take too much memory. Unlike with a map
/// such as Caffeine's, a reader needs no lookup, only a field of the object. Thread-safe.
final class DerivedFormsCache {
  private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(10);

  /// How much more memory an ordinary value takes than its JSON.
  private static final int VALUE_FACTOR = 3;

  /// Larger objects are measured, since many short values take twenty times their JSON.
  private static final int MEASURED_BYTES = 32 << 10;

  /// How many replaced versions keep their forms, for watchers that have not had the change yet.
  /// More would live just long enough to be copied to the old generation.
  static final int REPLACED_KEPT = 1024;

  private final WatchTimer timer;
  private final long limit;
  private final ReentrantLock lock = new ReentrantLock();

  /// In the order in which they are next checked for use. Forms that were added again after [#drop]
  /// can be here twice, and then only leave earlier.
  private final Deque<DerivedForms> queue = new ArrayDeque<>();

  private final Deque<DerivedForms> replaced = new ArrayDeque<>();
  private long bytes;
  private boolean scheduled;

  DerivedFormsCache(WatchTimer timer) {
    this(timer, HeapPlan.DERIVED_FORMS.bytes());
  }

  DerivedFormsCache(WatchTimer timer, long limit) {
    this.timer = timer;
    this.limit = limit;
  }

  /// @param length that of the value's JSON
  void keepValue(DerivedForms forms, ObjectValue value, int length) {
    long size = length < MEASURED_BYTES ? (long) VALUE_FACTOR * length : HeapSize.of(value, limit);
    if (size <= limit / 4) {
      change(forms, () -> forms.addValue(value, (int) size));
    }
  }

  void keepEncoding(DerivedForms forms, Object name, byte[] encoded) {
    if (encoded.length <= limit / 4) {
      change(forms, () -> forms.addEncoding(name, encoded));
    }
  }

  void drop(DerivedForms forms) {
    change(forms, forms::dropValueAndEncodings);
  }

  void dropSoon(DerivedForms forms) {
    lock.lock();
    try {
      replaced.addLast(forms);
      if (replaced.size() > REPLACED_KEPT) {
        drop(replaced.removeFirst());
      }
    } finally {
      lock.unlock();
    }
  }

  private void change(DerivedForms forms, Runnable change) {
    lock.lock();
    try {
      int before = forms.cachedBytes();
      change.run();
      bytes += forms.cachedBytes() - before;
      if (before == 0 && forms.cachedBytes() > 0) {
        queue.addLast(forms);
        scheduleCheck();
      }
      while (bytes > limit) {
        dropNextUnlessUsed();
      }
    } finally {
      lock.unlock();
    }
  }

  private void dropNextUnlessUsed() {
    DerivedForms next = queue.removeFirst();
    if (next.takeUsed()) {
      queue.addLast(next);
    } else {
      bytes -= next.cachedBytes();
      next.dropValueAndEncodings();
    }
  }

  private void scheduleCheck() {
    if (!scheduled && !queue.isEmpty()) {
      scheduled = true;
      var _ = timer.runAfter(PERIOD_NANOS, this::dropUnused);
    }
  }

  /// Drops what was not used since the last call.
  private void dropUnused() {
    lock.lock();
    try {
      for (int unchecked = queue.size(); unchecked > 0; unchecked--) {
        dropNextUnlessUsed();
      }
      scheduled = false;
      scheduleCheck();
    } finally {
      lock.unlock();
    }
  }

  /// The estimated memory of all cached values and encodings.
  long bytes() {
    lock.lock();
    try {
      return bytes;
    } finally {
      lock.unlock();
    }
  }
}
