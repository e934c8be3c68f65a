package io.binnacle.kernel.registry;

import io.binnacle.apimachinery.memory.HeapPlan;
import io.binnacle.apimachinery.memory.HeapSize;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Caches the parsed values and the encodings of objects for a short time. Only the stored JSON of
/// an object is always kept. Everything else is created from it when needed, and dropped when it
/// was not used for some seconds or when all together take too much memory. Thread-safe.
final class RepresentationCache {
  private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(10);

  /// How much more memory an ordinary value takes than its JSON.
  private static final int VALUE_FACTOR = 3;

  /// Larger objects are measured, since many short values take twenty times their JSON.
  private static final int MEASURED_BYTES = 32 << 10;

  private final WatchTimer timer;
  private final long limit;
  private final ReentrantLock lock = new ReentrantLock();

  /// What is cached of each object, in the order in which it is next checked for use.
  private final Deque<Representations> queue = new ArrayDeque<>();

  private long bytes;
  private boolean scheduled;

  RepresentationCache(WatchTimer timer) {
    this(timer, HeapPlan.DERIVED_FORMS.bytes());
  }

  RepresentationCache(WatchTimer timer, long limit) {
    this.timer = timer;
    this.limit = limit;
  }

  /// The cached value and encodings of one object.
  static final class Representations {
    private @Nullable ObjectVersion owner;
    private volatile @Nullable ObjectValue value;
    private volatile @Nullable Encoding encodings;
    private long size;

    /// Whether anything here was used since the last check. Not synchronized: after a lost update
    /// it is only dropped earlier.
    private boolean used;

    private Representations(ObjectVersion owner) {
      this.owner = owner;
    }

    @Nullable ObjectValue value() {
      use();
      return value;
    }

    byte @Nullable [] encoding(Object name) {
      use();
      for (Encoding encoding = encodings; encoding != null; encoding = encoding.next) {
        if (encoding.name.equals(name)) {
          return encoding.bytes;
        }
      }
      return null;
    }

    private void use() {
      if (!used) {
        used = true;
      }
    }
  }

  /// A list of encodings.
  private static final class Encoding {
    private final Object name;
    private final byte[] bytes;
    private final @Nullable Encoding next;

    Encoding(Object name, byte[] bytes, @Nullable Encoding next) {
      this.name = name;
      this.bytes = bytes;
      this.next = next;
    }
  }

  void keepValue(ObjectVersion owner, ObjectValue value) {
    int length = owner.stored().length();
    long size = length < MEASURED_BYTES ? (long) VALUE_FACTOR * length : HeapSize.of(value, limit);
    if (size > limit / 4) {
      return;
    }
    lock.lock();
    try {
      Representations representations = representationsOf(owner);
      if (representations.value == null) {
        representations.value = value;
        add(representations, size);
      }
    } finally {
      lock.unlock();
    }
  }

  void keepEncoding(ObjectVersion owner, Object name, byte[] encoded) {
    if (encoded.length > limit / 4) {
      return;
    }
    lock.lock();
    try {
      Representations representations = representationsOf(owner);
      representations.encodings = new Encoding(name, encoded, representations.encodings);
      add(representations, encoded.length);
    } finally {
      lock.unlock();
    }
  }

  private Representations representationsOf(ObjectVersion owner) {
    Representations representations = owner.representations();
    if (representations == null) {
      representations = new Representations(owner);
      owner.setRepresentations(representations);
      queue.addLast(representations);
      if (!scheduled) {
        scheduled = true;
        var _ = timer.runAfter(PERIOD_NANOS, this::dropUnused);
      }
    }
    return representations;
  }

  private void add(Representations representations, long size) {
    representations.size += size;
    bytes += size;
    while (bytes > limit) {
      dropUnlessUsed(queue.removeFirst());
    }
  }

  private void dropUnlessUsed(Representations representations) {
    if (representations.used && representations.owner != null) {
      representations.used = false;
      queue.addLast(representations);
    } else {
      drop(representations);
    }
  }

  private void drop(Representations representations) {
    if (representations.owner != null) {
      representations.owner.setRepresentations(null);
      representations.owner = null;
      representations.value = null;
      representations.encodings = null;
      bytes -= representations.size;
      representations.size = 0;
    }
  }

  /// Drops what is cached of an object that is no longer the newest version.
  void drop(ObjectVersion owner) {
    if (owner.representations() == null) {
      return;
    }
    lock.lock();
    try {
      Representations representations = owner.representations();
      if (representations != null) {
        drop(representations);
      }
    } finally {
      lock.unlock();
    }
  }

  /// Drops what was not used since the last call.
  private void dropUnused() {
    lock.lock();
    try {
      for (int unchecked = queue.size(); unchecked > 0; unchecked--) {
        dropUnlessUsed(queue.removeFirst());
      }
      scheduled = !queue.isEmpty();
      if (scheduled) {
        var _ = timer.runAfter(PERIOD_NANOS, this::dropUnused);
      }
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
