package io.binnacle.httpserver;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.eclipse.jetty.server.ConnectionMetaData;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.util.thread.Scheduler;

/// Writes the watches of one connection, so that the events of many watches are sent together.
/// Thread-safe.
///
/// With a thread per watch, an event would wake each thread to encrypt and flush its own frame.
///
/// While a connection is idle, Jetty sends a write at once. Writes that are started while Jetty
/// completes an earlier one are sent together, as a group. Therefore watches with events wait in a
/// queue. A thread starts to write the first of them, and each completed write starts the next
/// group:
///
///     an event in the watch cache
///       WatchWriter.framesReady      IDLE → QUEUED
///         add                        enters the queue, starts a thread unless one is starting
///     that thread
///       writeQueued                  takes watches from the queue, as many as a group may have
///         WatchWriter.write          QUEUED → WRITING, starts an asynchronous write
///     Jetty, when the write is completed
///       WatchWriter.succeeded
///         writeCompleted             the next group begins
///         requeue                    WRITING → QUEUED if there are more frames, else → IDLE
///         writeQueued                goes on with the queue, as above
///
/// A watch is in the queue or being written, never both, so it has one write at a time.
final class ConnectionWriter {
  private static final String ATTRIBUTE = ConnectionWriter.class.getName();

  /// The maximum number of writes in a group: enough to fill what TLS and the operating system
  /// accept at once. Jetty's cost of a group grows with the square of their number.
  private static final int MAX_GROUP_SIZE = 32;

  /// How deep calls may nest when a completed write starts another one that completes at once. At
  /// this depth the call returns, and the outer calls continue with the queue.
  private static final int MAX_DEPTH = 2;

  /// After this time a new group begins although no write was completed: all watches of the last
  /// one may belong to clients that do not read.
  private static final long GROUP_TIMEOUT_MILLIS = 20;

  private static final ThreadLocal<Depth> DEPTH = ThreadLocal.withInitial(Depth::new);

  private final Queue<WatchWriter> queue = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean threadStarting = new AtomicBoolean();
  private final AtomicBoolean timerSet = new AtomicBoolean();
  private final Scheduler scheduler;

  /// The number of the group to which the next write belongs.
  private long group;

  /// The number of writes in this group so far.
  private int groupSize;

  private ConnectionWriter(Scheduler scheduler) {
    this.scheduler = scheduler;
  }

  private static final class Depth {
    int value;
  }

  /// Returns the writer of a request's connection.
  static ConnectionWriter of(Request request) {
    ConnectionMetaData connection = request.getConnectionMetaData();
    synchronized (connection) {
      if (connection.getAttribute(ATTRIBUTE) instanceof ConnectionWriter existing) {
        return existing;
      }
      ConnectionWriter writer = new ConnectionWriter(request.getComponents().getScheduler());
      connection.setAttribute(ATTRIBUTE, writer);
      return writer;
    }
  }

  /// Starts the writes of the watches that wait on a request's connection, so that the event of a
  /// write does not wait for another thread while its response is sent.
  static void writeQueuedOf(Request request) {
    if (request.getConnectionMetaData().getAttribute(ATTRIBUTE)
        instanceof ConnectionWriter writer) {
      writer.writeQueued();
    }
  }

  /// Queues a watch, to be written soon by another thread. Does not block.
  void add(WatchWriter watch) {
    queue.add(watch);
    if (threadStarting.compareAndSet(false, true)) {
      Thread.ofVirtual().name("watch-writer").start(this::run);
    }
  }

  /// Queues a watch, to be written by this thread, which is in [#writeQueued] or calls it next.
  void requeue(WatchWriter watch) {
    queue.add(watch);
  }

  private void run() {
    // Watches that were added before this are written below; later ones start another thread.
    threadStarting.set(false);
    writeQueued();
  }

  private void groupTimedOut() {
    timerSet.set(false);
    nextGroup();
    writeQueued();
  }

  private synchronized void nextGroup() {
    group++;
    groupSize = 0;
  }

  /// Begins the next group after a write has completed: the other writes of its group have
  /// completed too, or are about to.
  ///
  /// @param number the number of that group
  synchronized void writeCompleted(long number) {
    if (number == group) {
      nextGroup();
    }
  }

  /// Removes a write from its group, since the watch had nothing to write.
  synchronized void leaveGroup(long number) {
    if (number == group) {
      groupSize--;
    }
  }

  /// @return the number of the group that one more write belongs to, or -1 when the group is full
  private synchronized long joinGroup() {
    if (groupSize == MAX_GROUP_SIZE) {
      return -1;
    }
    groupSize++;
    return group;
  }

  /// Starts writes of queued watches.
  void writeQueued() {
    Depth depth = DEPTH.get();
    if (depth.value >= MAX_DEPTH) {
      return;
    }
    depth.value++;
    try {
      while (!queue.isEmpty()) {
        long groupNumber = joinGroup();
        if (groupNumber < 0) {
          if (timerSet.compareAndSet(false, true)) {
            scheduler.schedule(
                () -> Thread.ofVirtual().name("watch-writer").start(this::groupTimedOut),
                GROUP_TIMEOUT_MILLIS,
                TimeUnit.MILLISECONDS);
          }
          return;
        }
        WatchWriter watch = queue.poll();
        if (watch == null) {
          leaveGroup(groupNumber);
        } else {
          watch.write(groupNumber);
        }
      }
    } finally {
      depth.value--;
    }
  }
}
