package io.binnacle.kernel.operation;

import io.binnacle.apimachinery.codec.LargeStackThread;
import io.binnacle.apimachinery.memory.RequestMemory;
import io.binnacle.kernel.exchange.AuditAnnotations;
import io.binnacle.kernel.exchange.Restoration;
import io.binnacle.kernel.trace.RequestTrace;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/// Does a request's work on a deeply nested object.
public final class LargeStackRunner {
  private LargeStackRunner() {}

  /// Runs the work on a thread with a large stack, which adds to the trace, the audit event and the
  /// memory of the caller's request.
  public static <T> T run(Supplier<T> work) {
    RequestTrace trace = RequestTrace.current();
    BiConsumer<String, String> annotations = AuditAnnotations.current();
    Supplier<T> scoped = Restoration.isActive() ? () -> Restoration.during(work) : work;
    RequestMemory memory = RequestMemory.current();
    return LargeStackThread.run(
        () ->
            AuditAnnotations.during(annotations, () -> memory.during(() -> trace.during(scoped))));
  }
}
