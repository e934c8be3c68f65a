package io.binnacle.kernel.exchange;

import java.util.function.BiConsumer;
import java.util.function.Supplier;

/// Lets what works on the thread of a request annotate its audit event, where plugins are in
/// between and the request cannot be passed along.
public final class AuditAnnotations {
  private static final ScopedValue<BiConsumer<String, String>> CURRENT = ScopedValue.newInstance();

  private AuditAnnotations() {}

  /// Does work for a request.
  ///
  /// @param annotations gets the keys and values that the work adds
  public static <T> T during(BiConsumer<String, String> annotations, Supplier<T> work) {
    return ScopedValue.where(CURRENT, annotations).call(work::get);
  }

  /// Annotates the request that this thread works for, if there is one.
  public static void add(String key, String value) {
    current().accept(key, value);
  }

  /// Returns what gets the annotations of this thread, so that another can work for its request.
  public static BiConsumer<String, String> current() {
    return CURRENT.orElse((_, _) -> {});
  }
}
