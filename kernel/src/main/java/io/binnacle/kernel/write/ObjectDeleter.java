package io.binnacle.kernel.write;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.kernel.operation.DeleteOptions;
import io.binnacle.kernel.operation.DeletionPlan;
import io.binnacle.kernel.operation.DeletionStrategy;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.kernel.operation.RequestTarget;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.registry.ObjectStore.UpdateAction;
import io.binnacle.kernel.registry.ObjectVersion;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;

/// Deletes objects of any kind, or marks them as being deleted. Thread-safe.
public final class ObjectDeleter {
  private final ObjectStore store;
  private final WriteSteps steps;

  public ObjectDeleter(ObjectStore store, WriteSteps steps) {
    this.store = store;
    this.steps = steps;
  }

  /// The result of a deletion.
  ///
  /// @param object the last state of the object, or its current one while it waits for finalizers
  /// @param wasDeleted upstream's `wasDeleted`: whether the object was removed, or was being
  ///   deleted before
  record DeletionResult(ObjectValue object, boolean wasDeleted) {}

  DeletionResult delete(RequestTarget target, DeleteOptions options) {
    return delete(target, options, /* needsAdmission= */ true);
  }

  /// Deletes an object without calling the admission plugins, for a subresource whose own request
  /// they have admitted.
  public DeletionResult deleteAdmitted(RequestTarget target, DeleteOptions options) {
    return delete(target, options, /* needsAdmission= */ false);
  }

  private DeletionResult delete(
      RequestTarget target, DeleteOptions options, boolean needsAdmission) {
    Attempts attempts = new Attempts(target, options, needsAdmission);
    return attempts.result(
        store.update(
            target.definition(), target.key(), attempts::nextAction, target.request().deadline()));
  }

  /// The attempts of one deletion. Confined to the request's thread.
  private final class Attempts {
    private final RequestTarget target;
    private final DeletionStrategy deletion;
    private final DeleteOptions options;
    private final boolean needsAdmission;
    private ObjectValue result = ObjectValue.empty();
    private boolean wasDeleted;
    private boolean marked;
    private boolean removed;

    Attempts(RequestTarget target, DeleteOptions options, boolean needsAdmission) {
      this.target = target;
      this.deletion = target.handlers().deletion();
      this.options = options;
      this.needsAdmission = needsAdmission;
    }

    UpdateAction nextAction(Optional<ObjectVersion> current) {
      if (current.isEmpty()) {
        throw ApiErrors.notFound(target.definition().address(), target.key().name());
      }
      ObjectValue object = current.get().value();
      // Like upstream, checks the preconditions before admission.
      DeletionPlan plan = deletion.plan(target, object, options, steps.now());
      if (needsAdmission && !isUnderWay(plan, object)) {
        steps.admitDeletion(
            target, deletion.optionsForAdmission(object, options), Optional.of(object));
      }
      removed = false;
      return switch (plan) {
        case DeletionPlan.Remove removal -> {
          result = removal.last();
          wasDeleted = true;
          marked = false;
          removed = !options.dryRun();
          yield options.dryRun()
              ? new UpdateAction.None()
              : new UpdateAction.Delete(
                  removal.last(), target.relatedWrites(current, Optional.empty()));
        }
        case DeletionPlan.Mark mark -> {
          result = mark.object();
          wasDeleted = false;
          marked = true;
          yield options.dryRun() || mark.object().equals(object)
              ? new UpdateAction.None()
              : new UpdateAction.Put(mark.object());
        }
        case DeletionPlan.NoChange _ -> {
          result = object;
          wasDeleted = true;
          marked = false;
          yield new UpdateAction.None();
        }
      };
    }

    /// Returns whether the object is being deleted already and this request changes nothing, so
    /// that it needs no admission.
    private boolean isUnderWay(DeletionPlan plan, ObjectValue object) {
      return plan instanceof DeletionPlan.NoChange
          || (Metadata.isBeingDeleted(object) && deletion.hasOwnFinalizers(object));
    }

    DeletionResult result(Optional<ObjectVersion> version) {
      // A removed object has the revision of its removal.
      boolean written = removed || (marked && !options.dryRun());
      ObjectValue object = written ? version.orElseThrow().value() : result;
      return new DeletionResult(object, wasDeleted);
    }
  }
}
