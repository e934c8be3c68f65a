package io.binnacle.spi.storage;

import java.time.Duration;

/// The health of a store.
///
/// @param readable whether linearizable reads can succeed
/// @param writable whether commits can succeed
/// @param leader whether this member knows a leader, be it itself or another member; true on a
///   single machine that serves
/// @param lag how far this member is behind the leader; zero on a single machine
/// @param message what is wrong, for people; empty when the store is healthy
public record StorageHealth(
    boolean readable, boolean writable, boolean leader, Duration lag, String message) {

  public static StorageHealth serving() {
    return new StorageHealth(
        /* readable= */ true, /* writable= */ true, /* leader= */ true, Duration.ZERO, "");
  }

  public static StorageHealth down(String message) {
    return new StorageHealth(
        /* readable= */ false, /* writable= */ false, /* leader= */ false, Duration.ZERO, message);
  }
}
