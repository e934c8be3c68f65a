package io.binnacle.apis.core.pod;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.negotiation.Negotiation;
import io.binnacle.kernel.negotiation.OutputFormat;
import io.binnacle.kernel.operation.DeletionPlan;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.kernel.operation.Operation;
import io.binnacle.kernel.operation.RequestTarget;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.registry.ObjectStore.UpdateAction;
import io.binnacle.kernel.registry.ObjectVersion;
import io.binnacle.kernel.registry.ResourceVersions;
import io.binnacle.kernel.rendering.Rendering;
import io.binnacle.kernel.write.CreateRequest;
import io.binnacle.kernel.write.ObjectDecoder;
import io.binnacle.kernel.write.ObjectDeleter;
import io.binnacle.kernel.write.ObjectDeleter.DeletionResult;
import io.binnacle.kernel.write.ServerUpdate;
import io.binnacle.kernel.write.WriteOptions;
import io.binnacle.kernel.write.WriteSteps;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;

/// POST of an Eviction: deletes a pod, for example to drain its node, unless a PodDisruptionBudget
/// does not allow it at the moment.
final class EvictionOperation implements Operation {
  /// The maximum number of attempts at a deletion that conflicts.
  private static final int MAX_ATTEMPTS = 20;

  private final ObjectDecoder decoder;
  private final ObjectStore store;
  private final DisruptionBudgets budgets;
  private final ObjectDeleter deleter;
  private final WriteSteps steps;
  private final Rendering rendering;

  EvictionOperation(
      ObjectDecoder decoder,
      ObjectStore store,
      DisruptionBudgets budgets,
      ObjectDeleter deleter,
      WriteSteps steps,
      Rendering rendering) {
    this.decoder = decoder;
    this.store = store;
    this.budgets = budgets;
    this.deleter = deleter;
    this.steps = steps;
    this.rendering = rendering;
  }

  @Override
  public Response execute(RequestTarget target) {
    OutputFormat format = Negotiation.outputOfWrite(target);
    CreateRequest create = CreateRequest.read(target, decoder);
    WriteOptions options = create.options();
    ObjectValue eviction = steps.mutateUnstored(target, create.withoutSystemFields());
    if (!target.key().name().equals(Metadata.name(eviction))) {
      throw ApiErrors.badRequest("name in URL does not match name in Eviction object");
    }
    EvictionOptions deletion = EvictionOptions.of(target, options, eviction);
    steps.validateUnstored(
        target,
        options,
        eviction.has("deleteOptions")
            ? eviction.with("deleteOptions", deletion.value())
            : eviction);
    ObjectValue deleted = evict(target, deletion).object().value();
    return rendering.creationStatus(format, Rendering.statusMetadata(deleted, steps.options()));
  }

  private DeletionResult evict(RequestTarget target, EvictionOptions options) {
    ObjectValue pod = readPod(target);
    for (int attempt = 1; needsNoBudget(pod); attempt++) {
      try {
        // A pending pod may start in the meantime, and then its budget counts.
        return delete(target, isTerminal(pod) ? options : onlyIfUnchanged(options, pod));
      } catch (ApiException e) {
        boolean retry = e.status().code() == 409 && options.resourceVersion().isEmpty();
        if (!retry || attempt == MAX_ATTEMPTS) {
          throw e;
        }
        pod = readPod(target);
      }
    }
    return switch (budgets.permit(pod, options.dryRun(), target.request().deadline())) {
      case GRANTED -> delete(target, options);
      case WHILE_UNREADY -> {
        try {
          yield delete(target, onlyIfUnchanged(options, pod));
        } catch (ApiException e) {
          if (e.status().code() != 409 || options.resourceVersion().isPresent()) {
            throw e;
          }
          throw DisruptionBudgets.tryLater(
              budgets.budgetName(pod, target.request().deadline()).orElse(""));
        }
      }
    };
  }

  private ObjectValue readPod(RequestTarget target) {
    return store
        .get(
            target.definition(), target.key(), ResourceVersions.NEWEST, target.request().deadline())
        .map(ObjectVersion::value)
        .orElseThrow(() -> ApiErrors.notFound(target.definition().address(), target.key().name()));
  }

  /// Whether the pod can be evicted regardless of its budget: it is pending, has ended or is being
  /// deleted.
  private static boolean needsNoBudget(ObjectValue pod) {
    return isTerminal(pod) || pod.text("status", "phase").orElse("").equals("Pending");
  }

  /// Whether the pod has ended or is being deleted.
  private static boolean isTerminal(ObjectValue pod) {
    String phase = pod.text("status", "phase").orElse("");
    return Metadata.isBeingDeleted(pod) || phase.equals("Succeeded") || phase.equals("Failed");
  }

  private static EvictionOptions onlyIfUnchanged(EvictionOptions options, ObjectValue pod) {
    return options.resourceVersion().isPresent()
        ? options
        : options.withResourceVersion(Metadata.text(pod, "resourceVersion"));
  }

  /// Sets the condition `DisruptionTarget`, then deletes the pod.
  private DeletionResult delete(RequestTarget target, EvictionOptions options) {
    if (options.dryRun()) {
      return deleter.deleteAdmitted(target, options.validated());
    }
    ObjectValue marked =
        store
            .update(
                target.definition(),
                target.key(),
                current -> markAsDisruptionTarget(target, options, current),
                target.request().deadline())
            .map(ObjectVersion::value)
            .orElseThrow();
    EvictionOptions updated =
        options.resourceVersion().isPresent()
            ? options.withResourceVersion(Metadata.text(marked, "resourceVersion"))
            : options;
    return deleter.deleteAdmitted(target, updated.validated());
  }

  private UpdateAction markAsDisruptionTarget(
      RequestTarget target, EvictionOptions options, Optional<ObjectVersion> current) {
    ObjectValue pod =
        current
            .map(ObjectVersion::value)
            .orElseThrow(
                () -> ApiErrors.notFound(target.definition().address(), target.key().name()));
    DeletionPlan.checkPreconditions(pod, target.definition().kind(), options.preconditions());
    ObjectValue reason =
        ObjectValue.builder()
            .put("reason", "EvictionByEvictionAPI")
            .put("message", "Eviction API: evicting")
            .build();
    ObjectValue marked = PodConditions.withTrue(pod, "DisruptionTarget", reason, steps.now());
    return marked.equals(pod)
        ? new UpdateAction.None()
        : ServerUpdate.put(target.resource(), current.orElseThrow(), pod, marked);
  }
}
