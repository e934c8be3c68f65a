package io.binnacle.admission;

import java.util.LinkedHashMap;
import java.util.Map;

/// A map that keeps the entries that were used last, up to a number. Not thread-safe.
public final class RecentEntries<K, V> extends LinkedHashMap<K, V> {
  private static final long serialVersionUID = 1;
  private static final int INITIAL_CAPACITY = 16;
  private static final float LOAD_FACTOR = 0.75f;
  private static final boolean IN_ORDER_OF_ACCESS = true;

  private final int maxSize;

  public RecentEntries(int maxSize) {
    super(INITIAL_CAPACITY, LOAD_FACTOR, IN_ORDER_OF_ACCESS);
    this.maxSize = maxSize;
  }

  @Override
  protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
    return size() > maxSize;
  }
}
