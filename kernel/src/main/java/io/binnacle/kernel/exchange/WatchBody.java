package io.binnacle.kernel.exchange;

import io.binnacle.spi.model.Status;
import java.util.List;

/// The body of a watch: frames that become available as objects change. Non-blocking: [#take]
/// returns what is ready, and the listener is called when there is more. Bodies that are passed on
/// from a proxied server, such as a kubelet or a pod, are read by blocking calls, see
/// [ProxiedBody].
public interface WatchBody extends AutoCloseable {

  /// Sets the listener that is called whenever [#take] may have new frames, and at once if frames
  /// are ready now. To be set once, before the first [#take].
  ///
  /// @param listener returns quickly and does not block; called by any thread, also by one that
  ///   holds locks of the watch cache
  void onMore(Runnable listener);

  /// Takes frames that are ready, or some of them when there are many. Never waits. Not called by
  /// two threads at a time.
  Batch take();

  /// Ends the watch: frames that are ready are still returned, then the end. Thread-safe; may be
  /// called more than once.
  @Override
  void close();

  /// Ends the watch as [#close] does, with an error as the last frame if its format has one.
  default void fail(Status why) {
    close();
  }

  /// Consecutive frames of the body.
  ///
  /// @param frames shared with other responses: must not be modified
  /// @param next what follows the frames
  record Batch(List<byte[]> frames, Next next) {}

  /// What follows a batch.
  enum Next {
    /// More frames are ready.
    MORE,
    /// No frames until the listener is called.
    LATER,
    /// The watch has ended.
    END
  }
}
