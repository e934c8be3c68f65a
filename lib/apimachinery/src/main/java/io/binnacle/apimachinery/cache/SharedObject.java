package io.binnacle.apimachinery.cache;

import io.binnacle.spi.value.Bytes;
import java.lang.ref.SoftReference;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/// Caches what is computed from a stored object, such as its parsed value, for all servers of the
/// process whose stores are copies of one another.
///
/// Such stores have the same array for an object until one of them writes it, so the array's
/// identity is the key. The results are released when no store has the array, or when memory is
/// short. Thread-safe.
public final class SharedObject {
  /// Stands for an object that is not shared, and caches nothing.
  public static final SharedObject NONE = new SharedObject();

  private static final int MAX_OBJECTS = 20_000;

  /// Guarded by itself.
  private static final Map<byte[], SharedObject> BY_ARRAY = new WeakHashMap<>();

  private final Map<Object, SoftReference<Object>> results = new ConcurrentHashMap<>();

  private SharedObject() {}

  /// Returns the cache for a stored value; [#NONE] if too many objects are shared already, or if
  /// the store does not keep the value in memory.
  public static SharedObject of(Bytes stored) {
    if (stored.lengthInMemory() == 0) {
      return NONE;
    }
    synchronized (BY_ARRAY) {
      return BY_ARRAY.size() < MAX_OBJECTS
          ? BY_ARRAY.computeIfAbsent(stored.unsafeArray(), _ -> new SharedObject())
          : BY_ARRAY.getOrDefault(stored.unsafeArray(), NONE);
    }
  }

  public boolean isShared() {
    return !equals(NONE);
  }

  /// Returns a result that depends on nothing but the stored value and `name`. Threads that need it
  /// at the same time may each compute it.
  ///
  /// @param name identifies the computation; equal names mean equal results of the same type
  /// @param computation returns an immutable result that refers neither to a server nor to the
  ///   stored value, which could then not be released
  @SuppressWarnings("unchecked")
  public <T> T derive(Object name, Supplier<T> computation) {
    if (!isShared()) {
      return computation.get();
    }
    SoftReference<Object> cached = results.get(name);
    T result = cached == null ? null : (T) cached.get();
    if (result == null) {
      result = computation.get();
      results.put(name, new SoftReference<>(result));
    }
    return result;
  }
}
