package io.binnacle.controllermanager.time;

import io.binnacle.spi.Ticker;
import java.time.Duration;
import java.util.OptionalLong;

/// Pauses the heartbeats and polls of a server that nobody uses. The server stands by until it is
/// used again. Thread-safe.
///
/// It needs no timer of its own: the standby begins when a heartbeat or poll falls due and asks.
final class HeartbeatPause {
  /// For this long after its last use, a server does not stand by.
  private static final Duration DELAY = Duration.ofSeconds(3);

  /// How long after the end of a standby clients wait at most for the work that it has held back.
  private static final Duration MAX_CATCH_UP = Duration.ofSeconds(5);

  private final Ticker system;
  private final WorkCount work;

  private boolean isAllowed;
  private int users;
  private long lastUse;
  private boolean isOn;

  /// When the last standby ended, while clients must wait for the work that it has held back.
  private OptionalLong catchUpStart = OptionalLong.empty();

  HeartbeatPause(Ticker system, WorkCount work) {
    this.system = system;
    this.work = work;
  }

  synchronized void allow() {
    isAllowed = true;
    lastUse = system.nanoTime();
  }

  /// Whether heartbeats and polls must wait. Work that is running keeps the standby from beginning,
  /// so that the next client does not have to wait for that work.
  synchronized boolean holdsBack() {
    if (!isOn && isAllowed && users == 0 && system.nanoTime() - lastUse >= DELAY.toNanos()) {
      isOn = work.isIdle(() -> true);
    }
    return isOn;
  }

  /// @return whether this has ended a standby
  synchronized boolean beginUse() {
    users++;
    if (!isOn) {
      return false;
    }
    isOn = false;
    catchUpStart = OptionalLong.of(system.nanoTime());
    return true;
  }

  /// Whether clients must wait for the work that the last standby has held back.
  synchronized boolean isCatchingUp() {
    return catchUpStart.isPresent()
        && system.nanoTime() - catchUpStart.getAsLong() < MAX_CATCH_UP.toNanos();
  }

  synchronized void endCatchUp() {
    catchUpStart = OptionalLong.empty();
  }

  synchronized void endUse() {
    users--;
    lastUse = system.nanoTime();
  }
}
