package io.binnacle.controllers.scheduler.framework;

import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/// Spreads a loop over many nodes across CPU cores.
///
/// The caller works on the loop as well, and waits only for the parts that others have begun. If
/// all cores are busy, it therefore does everything itself instead of waiting for its helpers to
/// get their turn. Helpers are virtual threads that end with the loop.
///
/// @param threads how many threads may work on a loop, including the caller
public record Parallelism(int threads) {
  public static final Parallelism NONE = new Parallelism(1);

  /// As in kube-scheduler.
  private static final int MAX_THREADS = 16;

  /// Fewer would take about as long as starting a thread.
  private static final int NODES_PER_PART = 100;

  /// Uses half of the cores, since the API server and the controllers need the others.
  public static Parallelism ofCores(int cores) {
    return new Parallelism(Math.clamp(cores / 2, 1, MAX_THREADS));
  }

  /// Calls `body` with each index below `count`, and returns or throws when all calls have ended.
  void forEach(int count, IntConsumer body) {
    int helpers = Math.min(threads, count / NODES_PER_PART) - 1;
    if (helpers > 0) {
      new Loop(count, body).run(helpers);
    } else {
      for (int i = 0; i < count; i++) {
        body.accept(i);
      }
    }
  }

  private static final class Loop {
    private final int count;
    private final int parts;
    private final IntConsumer body;
    private final AtomicInteger nextPart = new AtomicInteger();
    private final Semaphore endedParts = new Semaphore(0);
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();

    Loop(int count, IntConsumer body) {
      this.count = count;
      this.parts = Math.ceilDiv(count, NODES_PER_PART);
      this.body = body;
    }

    void run(int helpers) {
      for (int i = 0; i < helpers; i++) {
        Thread.ofVirtual().name("scheduler-search").start(this::takeParts);
      }
      takeParts();
      // The cluster must not change while a helper reads it.
      endedParts.acquireUninterruptibly(parts);
      switch (failure.get()) {
        case null -> {}
        case RuntimeException exception -> throw exception;
        case Error error -> throw error;
        case Throwable undeclared -> throw new IllegalStateException(undeclared);
      }
    }

    private void takeParts() {
      for (int part = nextPart.getAndIncrement(); part < parts; part = nextPart.getAndIncrement()) {
        try {
          int end = Math.min(count, (part + 1) * NODES_PER_PART);
          for (int i = part * NODES_PER_PART; i < end; i++) {
            body.accept(i);
          }
        } catch (Throwable thrown) {
          failure.compareAndSet(null, thrown);
        } finally {
          endedParts.release();
        }
      }
    }
  }
}
