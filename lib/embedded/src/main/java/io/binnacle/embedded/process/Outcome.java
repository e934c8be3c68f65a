package io.binnacle.embedded.process;

import java.io.Serializable;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The result of an [Invocation].
sealed interface Outcome extends Serializable {
  /// The method returned this value, or none.
  record Returned(@Nullable Serializable value) implements Outcome {}

  /// The method returned an object that stays in the child process.
  record Referred(long number, Class<?> type) implements Outcome {}

  /// The method returned a response. Its body follows.
  record Replied(int status, Map<String, List<String>> headers) implements Outcome {}

  /// The method threw an exception.
  ///
  /// @param isArgument whether an argument was wrong
  record Failed(String message, boolean isArgument) implements Outcome {}
}
