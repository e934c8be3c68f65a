package io.binnacle.apis.allocation;

/// Which state a lookup reads. The order matters: searches try the watch cache before the store.
public enum Freshness {
  /// The state in the watch cache, which may lag behind the store.
  CACHED,
  /// The newest state of the store.
  NEWEST
}
