package io.binnacle.apis.kind;

import io.binnacle.kernel.operation.DeleteOptions;
import io.binnacle.kernel.operation.DeletionPlan;
import io.binnacle.kernel.operation.DeletionStrategy;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.kernel.operation.RequestTarget;
import io.binnacle.spi.value.ObjectValue;
import java.time.Instant;
import java.util.List;

/// Deletes the objects of a kind that is not served. No client can remove their finalizers, so the
/// deletion of their namespace would wait forever. Pure.
final class DeletionIgnoringFinalizers implements DeletionStrategy {
  @Override
  public DeletionPlan plan(
      RequestTarget target, ObjectValue object, DeleteOptions options, Instant now) {
    return DEFAULT.plan(target, Metadata.withFinalizers(object, List.of()), options, now);
  }
}
