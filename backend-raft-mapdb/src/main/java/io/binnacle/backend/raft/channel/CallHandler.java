package io.binnacle.backend.raft.channel;

import java.util.concurrent.CompletionException;

/// Answers the calls of other members. Thread-safe.
public interface CallHandler {

  /// Handles a call. Runs on the thread that reads the connection, so it must not block; the answer
  /// may be sent later and from any thread.
  ///
  /// @param from the id of the calling member
  /// @param kind the code of the call's kind
  void handle(String from, byte kind, byte[] body, Answer answer);

  /// Sends the answer to a call. Exactly one of the methods must be called, and only once.
  interface Answer {
    void send(byte[] body);

    /// Reports to the caller that the call failed, and why.
    void fail(String reason);

    /// Reports to the caller that the call failed, with the message of the failure.
    default void fail(Throwable failure) {
      Throwable cause =
          failure instanceof CompletionException && failure.getCause() != null
              ? failure.getCause()
              : failure;
      String message = cause.getMessage();
      fail(message == null ? cause.getClass().getSimpleName() : message);
    }
  }
}
