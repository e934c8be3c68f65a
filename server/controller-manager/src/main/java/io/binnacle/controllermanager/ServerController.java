package io.binnacle.controllermanager;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ReconcileQueue;
import io.binnacle.spi.model.ObjectKey;
import java.time.Duration;

/// A controller that is part of the API server. Unlike the controllers of plugins, it runs on every
/// server, without a Lease, and checks for itself whether that server is the leader.
/// [ServerControllerRunner] runs it on a work queue.
///
/// It is not the SPI's `Controller`, whose informers and client exist only while the server holds a
/// Lease. Followers need these controllers too, for example for flow control and aggregation.
///
/// Different keys are reconciled concurrently, and concurrently with [#resync]. Reconciliations of
/// one key never overlap, and each sees the effects of the previous one.
public interface ServerController {
  /// The only key of a controller that reconciles all of its objects together.
  ObjectKey ALL = new ObjectKey("", "all");

  /// The usual time between two resyncs, and so the time in which a new leader takes over.
  Duration RESYNC_INTERVAL = Duration.ofSeconds(1);

  /// How a reconciliation ended.
  enum Outcome {
    DONE,
    /// The key is retried with backoff, as after an exception, but nothing is logged.
    RETRY
  }

  /// Registers the listeners that add keys to the queue. Called once; the listeners remain until
  /// the server stops.
  void subscribe(ReconcileQueue queue) throws SpiException;

  /// Adds the keys that may need work although no listener reported a change, for example because
  /// this server became the leader. Called at startup and then periodically, by one thread.
  ///
  /// @return the longest time until the next call
  default Duration resync(ReconcileQueue queue) {
    queue.add(ALL);
    return RESYNC_INTERVAL;
  }

  /// Reconciles a key. After an exception the key is retried with backoff.
  Outcome reconcile(ObjectKey key) throws SpiException, InterruptedException;
}
