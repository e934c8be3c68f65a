package io.binnacle.kernel.exchange;

import java.util.List;

/// The body of a backend's response, such as a kubelet's or a pod's, that is forwarded while it
/// arrives. Blocking: [#next] waits for the backend. For watches see [WatchBody].
public interface ProxiedBody extends AutoCloseable {

  /// Waits for bytes and returns all that have arrived, to be written and flushed together; the
  /// arrays must not be modified. An empty list is the end of the body. Called by one thread.
  ///
  /// @throws java.io.UncheckedIOException when the connection to the backend breaks: the response
  ///   is then aborted too, so that no client mistakes a partial body for a complete one
  List<byte[]> next() throws InterruptedException;

  /// Ends the body: a waiting or later [#next] returns what has arrived, then the end. Thread-safe;
  /// may be called more than once.
  @Override
  void close();

  /// Returns this body with an action that follows each call of [#close].
  default ProxiedBody afterClose(Runnable action) {
    ProxiedBody body = this;
    return new ProxiedBody() {
      @Override
      public List<byte[]> next() throws InterruptedException {
        return body.next();
      }

      @Override
      public void close() {
        body.close();
        action.run();
      }
    };
  }
}
