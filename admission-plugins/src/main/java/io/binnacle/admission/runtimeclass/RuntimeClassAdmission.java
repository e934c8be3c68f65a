package io.binnacle.admission.runtimeclass;

import io.binnacle.admission.AdmissionErrors;
import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.kinds.pod.Toleration;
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
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Optional;

/// The admission plugin RuntimeClass: sets overhead, node selector and tolerations of new pods from
/// their runtime class, and denies pods that conflict with it. Thread-safe.
public final class RuntimeClassAdmission implements MutatingAdmission, ValidatingAdmission {
  private static final GroupVersionResource PODS = GroupVersionResource.core("pods");
  private static final GroupVersionResource CLASSES =
      new GroupVersionResource("node.k8s.io", "v1", "runtimeclasses");
  private static final String MISMATCH =
      "pod rejected: Pod's Overhead doesn't match RuntimeClass's defined Overhead";

  private final ObjectReader objects;

  public RuntimeClassAdmission(ObjectReader objects) {
    this.objects = objects;
  }

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    return operation == Operation.CREATE && subresource.isEmpty() && resource.equals(PODS);
  }

  @Override
  public boolean sideEffects() {
    return false;
  }

  @Override
  public Mutation mutate(AdmissionRequest request) throws SpiException {
    ObjectValue pod = request.object().orElse(ObjectValue.empty());
    Optional<String> name = pod.text("spec", "runtimeClassName");
    if (name.isEmpty()) {
      return new Mutation.Unchanged();
    }
    Optional<ObjectValue> found = find(name.get());
    if (found.isEmpty()) {
      return new Mutation.Denied(AdmissionErrors.forbidden(request, notFound(name.get())));
    }
    ObjectValue runtime = found.get();
    ObjectValue changed = pod;
    if (runtime.object("overhead").isPresent()) {
      ResourceList overhead = overhead(runtime);
      ResourceList declared = ResourceList.at(pod, "spec", "overhead");
      if (!declared.isEmpty() && !declared.hasEqualQuantities(overhead)) {
        return new Mutation.Denied(AdmissionErrors.forbidden(request, MISMATCH));
      }
      changed =
          overhead.isEmpty()
              ? changed.withoutAt("spec", "overhead")
              : changed.withAt(overhead.toValue(), "spec", "overhead");
    }
    Optional<ObjectValue> scheduling = runtime.object("scheduling");
    if (scheduling.isPresent()) {
      Optional<String> conflict = nodeSelectorConflict(changed, scheduling.get());
      if (conflict.isPresent()) {
        return new Mutation.Denied(AdmissionErrors.forbidden(request, conflict.get()));
      }
      changed = withScheduling(changed, scheduling.get());
    }
    return changed.equals(pod)
        ? new Mutation.Unchanged()
        : new Mutation.Changed(changed, List.of());
  }

  /// Returns an error for the first label that has different values in the two node selectors.
  private static Optional<String> nodeSelectorConflict(ObjectValue pod, ObjectValue scheduling) {
    ObjectValue runtimeSelector = scheduling.object("nodeSelector").orElse(ObjectValue.empty());
    for (int i = 0; i < runtimeSelector.size(); i++) {
      String key = runtimeSelector.nameAt(i);
      Optional<String> podValue = pod.text("spec", "nodeSelector", key);
      if (podValue.isPresent() && !podValue.get().equals(text(runtimeSelector.valueAt(i)))) {
        return Optional.of(
            "conflict: runtimeClass.scheduling.nodeSelector["
                + key
                + "] = "
                + text(runtimeSelector.valueAt(i))
                + "; pod.spec.nodeSelector["
                + key
                + "] = "
                + podValue.get());
      }
    }
    return Optional.empty();
  }

  private static String text(Value value) {
    return value instanceof TextValue text ? text.text() : "";
  }

  private static ObjectValue withScheduling(ObjectValue pod, ObjectValue scheduling) {
    ObjectValue result = pod;
    ObjectValue selector = scheduling.object("nodeSelector").orElse(ObjectValue.empty());
    for (int i = 0; i < selector.size(); i++) {
      result = result.withAt(selector.valueAt(i), "spec", "nodeSelector", selector.nameAt(i));
    }
    List<Toleration> added =
        scheduling.objects("tolerations").stream().map(Toleration::parse).toList();
    List<Toleration> merged = Toleration.merge(Toleration.of(pod), added);
    return merged.isEmpty() ? result : Toleration.replaceAll(result, merged);
  }

  @Override
  public Verdict validate(AdmissionRequest request) throws SpiException {
    ObjectValue pod = request.object().orElse(ObjectValue.empty());
    Optional<String> name = pod.text("spec", "runtimeClassName");
    Optional<ObjectValue> found = name.isEmpty() ? Optional.empty() : find(name.get());
    if (name.isPresent() && found.isEmpty()) {
      return new Verdict.Denied(AdmissionErrors.forbidden(request, notFound(name.get())));
    }
    if (found.flatMap(runtime -> runtime.object("overhead")).isPresent()) {
      boolean same =
          ResourceList.at(pod, "spec", "overhead").hasEqualQuantities(overhead(found.get()));
      return same
          ? Verdict.allowed()
          : new Verdict.Denied(AdmissionErrors.forbidden(request, MISMATCH));
    }
    return pod.object("spec", "overhead").isEmpty()
        ? Verdict.allowed()
        : new Verdict.Denied(
            AdmissionErrors.forbidden(
                request,
                "pod rejected: Pod Overhead set without corresponding RuntimeClass defined"
                    + " Overhead"));
  }

  private Optional<ObjectValue> find(String name) throws SpiException {
    return objects.get(CLASSES, new ObjectKey("", name));
  }

  private static String notFound(String name) {
    return "pod rejected: RuntimeClass \"" + name + "\" not found";
  }

  private static ResourceList overhead(ObjectValue runtime) {
    return ResourceList.at(runtime, "overhead", "podFixed");
  }
}
