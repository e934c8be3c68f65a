package io.binnacle.kernel.write;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.kernel.operation.DeleteOptions;
import io.binnacle.kernel.operation.DeletionPlan;
import io.binnacle.kernel.operation.DeletionStrategy;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.kernel.operation.PreconditionErrors;
import io.binnacle.kernel.operation.RequestTarget;
import io.binnacle.kernel.operation.Verb;
import io.binnacle.kernel.operation.WriteResult;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.registry.ObjectStore.UpdateAction;
import io.binnacle.kernel.registry.ObjectVersion;
import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Deletes objects of any kind, or marks them as being deleted. Thread-safe.
public final class ObjectDeleter {
  private static final int INSUFFICIENT_STORAGE = 507;

  /// Controllers read their caches, and see a marked object only if its removal arrives later. On
  /// Kubernetes a write to etcd lies between the two events, and operators rely on that.
  private static final Duration TIME_TO_SEE_MARK = Duration.ofMillis(10);

  private final ObjectStore store;
  private final WriteSteps steps;

  public ObjectDeleter(ObjectStore store, WriteSteps steps) {
    this.store = store;
    this.steps = steps;
  }

  /// The result of a deletion.
  ///
  /// @param object the last state of the object, or its current one while it waits for finalizers
  /// @param wasDeleted upstream's `wasDeleted`: whether the object was removed
  public record DeletionResult(WriteResult object, boolean wasDeleted) {}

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
    return new Deletion(target, options, needsAdmission).run();
  }

  /// One deletion with its attempts. Confined to the request's thread.
  private final class Deletion {
    private final RequestTarget target;
    private final DeletionStrategy strategy;
    private final DeleteOptions options;
    private final boolean needsAdmission;

    /// The options that admission plugins see, as the latest attempt found them.
    private DeleteOptions admittedOptions;

    /// The plan of the latest attempt.
    private DeletionPlan plan = new DeletionPlan.NoChange();

    private boolean isStoreFull;
    private boolean wasMarkedBefore;

    Deletion(RequestTarget target, DeleteOptions options, boolean needsAdmission) {
      this.target = target;
      this.strategy = target.handlers().deletion();
      this.options = options;
      this.admittedOptions = options;
      this.needsAdmission = needsAdmission;
    }

    DeletionResult run() {
      // A removed object has the revision of its removal.
      ObjectVersion written = write();

      return switch (plan) {
        case DeletionPlan.Remove(ObjectValue last) ->
            new DeletionResult(outcome(last, () -> written), /* wasDeleted= */ true);
        case DeletionPlan.Mark(ObjectValue marked) ->
            new DeletionResult(outcome(marked, () -> written), /* wasDeleted= */ false);
        case DeletionPlan.MarkAndRemove(ObjectValue marked) ->
            new DeletionResult(
                outcome(marked, () -> removeMarked(written)), /* wasDeleted= */ true);
        case DeletionPlan.NoChange _ ->
            new DeletionResult(
                new WriteResult.Stored(written, /* created= */ false), /* wasDeleted= */ false);
      };
    }

    /// @param planned the result of a dry run
    private WriteResult outcome(ObjectValue planned, Supplier<ObjectVersion> stored) {
      return options.dryRun()
          ? new WriteResult.NotPersisted(planned, /* created= */ false)
          : new WriteResult.Stored(stored.get(), /* created= */ false);
    }

    private ObjectVersion write() {
      try {
        return store
            .update(
                target.definition(), target.key(), this::nextAction, target.request().deadline())
            .orElseThrow();
      } catch (ApiException failed) {
        if (failed.status().code() != INSUFFICIENT_STORAGE
            || !(plan instanceof DeletionPlan.MarkAndRemove)) {
          throw failed;
        }
        // Deleting objects is how users make room, so it must not need any.
        isStoreFull = true;
        return write();
      }
    }

    private UpdateAction nextAction(Optional<ObjectVersion> current) {
      if (current.isEmpty()) {
        throw ApiErrors.notFound(target.definition().address(), target.key().name());
      }
      ObjectValue object = current.get().value();
      wasMarkedBefore = Metadata.isBeingDeleted(object);
      // Like upstream, checks the preconditions before admission.
      plan = strategy.plan(target, object, options, steps.now());
      if (isStoreFull && plan instanceof DeletionPlan.MarkAndRemove(ObjectValue marked)) {
        plan = new DeletionPlan.Remove(marked);
      }
      if (target.request().verb() != Verb.DELETE_COLLECTION) {
        admittedOptions = strategy.optionsForAdmission(target, object, options);
      }
      if (!isUnderWay(object)) {
        admit(object);
      }
      if (options.dryRun()) {
        return new UpdateAction.None();
      }
      if (options.resourceVersion().isPresent()
          && plan instanceof DeletionPlan.Remove
          && !Metadata.finalizers(object).isEmpty()) {
        // Upstream has then replaced the precondition by an empty one.
        throw PreconditionErrors.failed(
            steps.options(),
            target.definition(),
            target.key(),
            "ResourceVersion",
            "",
            Metadata.text(object, "resourceVersion"));
      }
      return switch (plan) {
        case DeletionPlan.Remove(ObjectValue last) -> removal(current, last);
        case DeletionPlan.Mark(ObjectValue marked) ->
            marked.equals(object)
                    && !store.isOutdated(
                        target.definition(), current.get(), target.request().deadline())
                ? new UpdateAction.None()
                : ServerUpdate.put(target.resource(), current.get(), object, marked);
        case DeletionPlan.MarkAndRemove(ObjectValue marked) ->
            ServerUpdate.put(target.resource(), current.get(), object, marked);
        case DeletionPlan.NoChange _ -> new UpdateAction.None();
      };
    }

    /// Returns whether the object is being deleted already and this request changes nothing, so
    /// that it needs no admission.
    private boolean isUnderWay(ObjectValue object) {
      return plan instanceof DeletionPlan.NoChange
          || (Metadata.isBeingDeleted(object) && strategy.hasOwnFinalizers(object));
    }

    /// Removes the object that this request has marked, and returns its last state. As upstream,
    /// admission is called again. If the request fails or the server stops before the removal, the
    /// next update or deletion of the object removes it.
    private ObjectVersion removeMarked(ObjectVersion marked) {
      letWatchersSeeMark();
      String uid = Metadata.uid(marked.value());
      Predicate<ObjectVersion> isSame = found -> Metadata.uid(found.value()).equals(uid);
      return store
          .updateAgain(
              target.definition(),
              marked,
              current -> {
                if (current.filter(isSame).isEmpty()) {
                  // Another request has removed the object, and may have created a successor.
                  return new UpdateAction.None();
                }
                admit(current.get().value());
                return removal(current, current.get().value());
              },
              target.request().deadline())
          .filter(isSame)
          .orElse(marked);
    }

    private void admit(ObjectValue object) {
      if (needsAdmission) {
        steps.admitDeletion(target, admittedOptions, Optional.of(object));
      }
    }

    /// Does not slow down deletions in bulk: those of a collection or of the built-in controllers.
    private void letWatchersSeeMark() {
      boolean isCollection = target.request().name().isEmpty();
      if (wasMarkedBefore || isCollection || target.request().raw().client().isInternal()) {
        return;
      }
      try {
        Thread.sleep(TIME_TO_SEE_MARK);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }

    private UpdateAction removal(Optional<ObjectVersion> current, ObjectValue last) {
      return new UpdateAction.Delete(last, target.relatedWrites(current, Optional.empty()));
    }
  }
}
