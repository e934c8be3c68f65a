package io.binnacle.admission.priority;

import io.binnacle.admission.AdmissionErrors;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.MutatingAdmission;
import io.binnacle.spi.admission.Mutation;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.admission.ValidatingAdmission;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The admission plugin Priority: sets priority and preemption policy of new pods from their
/// priority class or the default one, and allows only one default class. Thread-safe.
public final class PriorityAdmission implements MutatingAdmission, ValidatingAdmission {
  private static final GroupVersionResource PODS = GroupVersionResource.core("pods");
  private static final GroupVersionResource CLASSES =
      new GroupVersionResource("scheduling.k8s.io", "v1", "priorityclasses");
  private static final String DEFAULT_POLICY = "PreemptLowerPriority";

  private final ObjectReader objects;

  public PriorityAdmission(ObjectReader objects) {
    this.objects = objects;
  }

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    return (operation == Operation.CREATE || operation == Operation.UPDATE)
        && subresource.isEmpty()
        && (resource.equals(PODS) || resource.equals(CLASSES));
  }

  @Override
  public boolean sideEffects() {
    return false;
  }

  @Override
  public Mutation mutate(AdmissionRequest request) throws SpiException {
    if (!request.resource().equals(PODS)) {
      return new Mutation.Unchanged();
    }
    ObjectValue pod = request.object().orElse(ObjectValue.empty());
    return request.operation() == Operation.UPDATE
        ? restoreOmitted(pod, request.oldObject().orElse(ObjectValue.empty()))
        : withPriority(request, pod);
  }

  /// Restores the computed fields if an update omits them: clients that do not know these fields
  /// send the pod without them.
  private static Mutation restoreOmitted(ObjectValue pod, ObjectValue old) {
    ObjectValue result = pod;
    for (String field : List.of("priority", "preemptionPolicy")) {
      Optional<Value> oldValue = old.at("spec", field);
      if (result.at("spec", field).isEmpty() && oldValue.isPresent()) {
        result = result.withAt(oldValue.get(), "spec", field);
      }
    }
    return result.equals(pod) ? new Mutation.Unchanged() : new Mutation.Changed(result, List.of());
  }

  private Mutation withPriority(AdmissionRequest request, ObjectValue pod) throws SpiException {
    String name = pod.text("spec", "priorityClassName").orElse("");
    Optional<ObjectValue> priorityClass =
        name.isEmpty() ? defaultClass() : objects.get(CLASSES, new ObjectKey("", name));
    if (!name.isEmpty() && priorityClass.isEmpty()) {
      return new Mutation.Denied(
          AdmissionErrors.forbidden(request, "no PriorityClass with name " + name + " was found"));
    }
    long priority = priorityClass.flatMap(c -> c.integer("value")).orElse(0L);
    String policy =
        priorityClass
            .flatMap(c -> c.text("preemptionPolicy"))
            .filter(p -> !p.isEmpty())
            .orElse(DEFAULT_POLICY);
    Optional<Long> requestedPriority = pod.integer("spec", "priority");
    if (requestedPriority.isPresent() && requestedPriority.get() != priority) {
      return new Mutation.Denied(
          AdmissionErrors.forbidden(
              request,
              "the integer value of priority ("
                  + requestedPriority.get()
                  + ") must not be provided in pod spec; priority admission controller computed "
                  + priority
                  + " from the given PriorityClass name"));
    }
    Optional<String> requestedPolicy = pod.text("spec", "preemptionPolicy");
    if (requestedPolicy.isPresent() && !requestedPolicy.get().equals(policy)) {
      return new Mutation.Denied(
          AdmissionErrors.forbidden(
              request,
              "the string value of PreemptionPolicy ("
                  + requestedPolicy.get()
                  + ") must not be provided in pod spec; priority admission controller computed "
                  + policy
                  + " from the given PriorityClass name"));
    }
    ObjectValue result =
        pod.withAt(Value.of(priority), "spec", "priority")
            .withAt(Value.of(policy), "spec", "preemptionPolicy");
    String className = priorityClass.flatMap(c -> c.text("metadata", "name")).orElse("");
    if (!className.isEmpty()) {
      result = result.withAt(Value.of(className), "spec", "priorityClassName");
    }
    return new Mutation.Changed(result, List.of());
  }

  /// The default class; if concurrent requests created several, the one with the lowest value.
  private Optional<ObjectValue> defaultClass() throws SpiException {
    return objects.list(CLASSES, "").stream()
        .filter(c -> c.flag("globalDefault"))
        .min(Comparator.comparingLong(c -> c.integer("value").orElse(0L)));
  }

  @Override
  public Verdict validate(AdmissionRequest request) throws SpiException {
    ObjectValue priorityClass = request.object().orElse(ObjectValue.empty());
    if (!request.resource().equals(CLASSES) || !priorityClass.flag("globalDefault")) {
      return Verdict.allowed();
    }
    String currentDefault = defaultClass().flatMap(c -> c.text("metadata", "name")).orElse("");
    boolean anotherDefault =
        !currentDefault.isEmpty()
            && (request.operation() == Operation.CREATE
                || !priorityClass.text("metadata", "name").orElse("").equals(currentDefault));
    return anotherDefault
        ? new Verdict.Denied(
            AdmissionErrors.forbidden(
                request,
                "PriorityClass "
                    + currentDefault
                    + " is already marked as default. Only one default can exist"))
        : Verdict.allowed();
  }
}
