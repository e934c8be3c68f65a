package io.binnacle.admission.imagepull;

import io.binnacle.admission.AdmissionErrors;
import io.binnacle.apimachinery.error.AggregateError;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.MutatingAdmission;
import io.binnacle.spi.admission.Mutation;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.admission.ValidatingAdmission;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The admission plugin AlwaysPullImages: all images of pods are pulled at each start, so that only
/// who has the credentials for an image can use it, also on nodes that have it already.
/// Thread-safe.
public final class AlwaysPullImages implements MutatingAdmission, ValidatingAdmission {
  private static final GroupVersionResource PODS = GroupVersionResource.core("pods");
  private static final List<String> CONTAINER_LISTS =
      List.of("initContainers", "containers", "ephemeralContainers");
  private static final String ALWAYS = "Always";

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    return (operation == Operation.CREATE || operation == Operation.UPDATE)
        && resource.equals(PODS)
        && subresource.isEmpty();
  }

  @Override
  public Mutation mutate(AdmissionRequest request) {
    ObjectValue pod = request.object().orElse(ObjectValue.empty());
    if (!hasNewImage(request)) {
      return new Mutation.Unchanged();
    }
    ObjectValue changed = pod;
    for (String list : CONTAINER_LISTS) {
      if (!pod.items("spec", list).isEmpty()) {
        changed = withPolicy(changed, list, "imagePullPolicy");
      }
    }
    if (!pod.items("spec", "volumes").isEmpty()) {
      changed = withPolicy(changed, "volumes", "image", "pullPolicy");
    }
    return new Mutation.Changed(changed, List.of());
  }

  /// Sets a field of all items of a list. Items without the object that has the field are left out.
  private static ObjectValue withPolicy(ObjectValue pod, String list, String... field) {
    List<Value> items = new ArrayList<>();
    for (Value item : pod.items("spec", list)) {
      boolean hasImage =
          item instanceof ObjectValue object && (field.length == 1 || object.has(field[0]));
      items.add(hasImage ? ((ObjectValue) item).withAt(Value.of(ALWAYS), field) : item);
    }
    return pod.withAt(new ListValue(items), "spec", list);
  }

  /// A plugin or webhook that was called later may have changed the policy again.
  @Override
  public Verdict validate(AdmissionRequest request) {
    ObjectValue pod = request.object().orElse(ObjectValue.empty());
    if (!hasNewImage(request)) {
      return Verdict.allowed();
    }
    List<String> errors = new ArrayList<>();
    for (String list : CONTAINER_LISTS) {
      List<ObjectValue> containers = pod.objects("spec", list);
      for (int i = 0; i < containers.size(); i++) {
        String policy = containers.get(i).text("imagePullPolicy").orElse("");
        check(request, "spec." + list + "[" + i + "].imagePullPolicy", policy)
            .ifPresent(errors::add);
      }
    }
    List<Value> volumes = pod.items("spec", "volumes");
    for (int i = 0; i < volumes.size(); i++) {
      Optional<ObjectValue> image = ((ObjectValue) volumes.get(i)).object("image");
      if (image.isPresent()) {
        String policy = image.get().text("pullPolicy").orElse("");
        check(request, "spec.volumes[" + i + "].image.pullPolicy", policy).ifPresent(errors::add);
      }
    }
    if (errors.isEmpty()) {
      return Verdict.allowed();
    }
    // Upstream returns these errors with status 500, not 403.
    return new Verdict.Denied(Status.failure(500, "", AggregateError.message(errors)));
  }

  private static Optional<String> check(AdmissionRequest request, String field, String policy) {
    return policy.equals(ALWAYS)
        ? Optional.empty()
        : Optional.of(
            AdmissionErrors.forbidden(
                    request,
                    field
                        + ": Unsupported value: \""
                        + policy
                        + "\": supported values: \""
                        + ALWAYS
                        + "\"")
                .message());
  }

  private static boolean hasNewImage(AdmissionRequest request) {
    return request.operation() == Operation.CREATE
        || !images(request.oldObject()).containsAll(images(request.object()));
  }

  private static Set<String> images(Optional<ObjectValue> pod) {
    Set<String> images = new HashSet<>();
    for (String list : CONTAINER_LISTS) {
      for (ObjectValue container : pod.orElse(ObjectValue.empty()).objects("spec", list)) {
        images.add(container.text("image").orElse(""));
      }
    }
    return images;
  }
}
