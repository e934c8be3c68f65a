package org.apache.ratis.util;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/// Lets one thread wait for signals. Thread-safe.
///
/// Replaces the class of the same name in Ratis, which loses a signal that is sent just before the
/// wait: the thread that applies committed entries then slept for 100 ms. Ratis creates the object
/// itself, so a fixed class can only be provided under the same name. No Ratis issue is known for
/// this bug, so check the class at each upgrade of Ratis.
@NullMarked
public class AwaitForSignal {
  private final String name;

  /// Has an element if a signal came since the last wait.
  private final BlockingQueue<Boolean> signals = new ArrayBlockingQueue<>(1);

  /// @param name names the waiting thread in [#toString]
  public AwaitForSignal(Object name) {
    this.name = name + "-" + getClass().getSimpleName();
  }

  /// Waits until there was a signal since the last wait.
  public void await() throws InterruptedException {
    signals.take();
  }

  /// Waits until there was a signal since the last wait, or the time is over.
  ///
  /// @return whether there was a signal
  public boolean await(long time, TimeUnit unit) throws InterruptedException {
    return signals.poll(time, unit) != null;
  }

  /// Wakes the thread that waits, or else ends its next wait at once.
  public void signal() {
    signals.offer(true);
  }

  @Override
  public String toString() {
    return name;
  }
}
