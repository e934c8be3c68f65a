package io.binnacle.admission.imagepull;

import static io.binnacle.admission.AdmissionRequests.allContainers;
import static io.binnacle.admission.AdmissionRequests.changed;
import static io.binnacle.admission.AdmissionRequests.ephemeralContainers;
import static io.binnacle.admission.AdmissionRequests.isCreateOrUpdate;
import static io.binnacle.admission.AdmissionRequests.object;
import static io.binnacle.admission.AdmissionRequests.oldObject;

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
import io.binnacle.views.core.v1.Container;
import io.binnacle.views.core.v1.ImageVolumeSource;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.PodSpec;
import io.binnacle.views.core.v1.Volume;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// The admission plugin AlwaysPullImages: all images of pods are pulled at each start, so that only
/// who has the credentials for an image can use it, also on nodes that have it already.
/// Thread-safe.
public final class AlwaysPullImages implements MutatingAdmission, ValidatingAdmission {
  private static final String ALWAYS = "Always";

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    return isCreateOrUpdate(operation)
        && resource.equals(Pod.TYPE.resource())
        && subresource.isEmpty();
  }

  @Override
  public Mutation mutate(AdmissionRequest request) {
    return hasNewImage(request)
        ? changed(object(request, Pod.TYPE).withSpec(AlwaysPullImages::withPolicy))
        : new Mutation.Unchanged();
  }

  private static PodSpec withPolicy(PodSpec spec) {
    return spec.withInitContainers(
            spec.initContainers().map(each -> each.withImagePullPolicy(ALWAYS)))
        .withContainers(spec.containers().map(each -> each.withImagePullPolicy(ALWAYS)))
        .withEphemeralContainers(
            spec.ephemeralContainers().map(each -> each.withImagePullPolicy(ALWAYS)))
        .withVolumes(spec.volumes().map(AlwaysPullImages::withPolicy));
  }

  private static Volume withPolicy(Volume volume) {
    return volume.image().isPresent()
        ? volume.withImage(image -> image.withPullPolicy(ALWAYS))
        : volume;
  }

  /// A plugin or webhook that was called later may have changed the policy again.
  @Override
  public Verdict validate(AdmissionRequest request) {
    if (!hasNewImage(request)) {
      return Verdict.allowed();
    }
    PodSpec spec = object(request, Pod.TYPE).spec();
    Map<String, String> policies = new LinkedHashMap<>();
    putPolicies(policies, "initContainers", spec.initContainers());
    putPolicies(policies, "containers", spec.containers());
    putPolicies(policies, "ephemeralContainers", ephemeralContainers(spec));
    for (int i = 0; i < spec.volumes().size(); i++) {
      ImageVolumeSource image = spec.volumes().get(i).image();
      if (image.isPresent()) {
        policies.put("spec.volumes[" + i + "].image.pullPolicy", image.pullPolicy());
      }
    }
    List<String> errors =
        policies.entrySet().stream()
            .filter(field -> !field.getValue().equals(ALWAYS))
            .map(
                field ->
                    "%s: Unsupported value: \"%s\": supported values: \"%s\""
                        .formatted(field.getKey(), field.getValue(), ALWAYS))
            .map(reason -> AdmissionErrors.forbidden(request, reason).message())
            .toList();
    // Upstream returns these errors with status 500, not 403.
    return errors.isEmpty()
        ? Verdict.allowed()
        : new Verdict.Denied(Status.failure(500, "", AggregateError.message(errors)));
  }

  private static void putPolicies(
      Map<String, String> policies, String list, List<Container> containers) {
    for (int i = 0; i < containers.size(); i++) {
      policies.put(
          "spec." + list + "[" + i + "].imagePullPolicy", containers.get(i).imagePullPolicy());
    }
  }

  private static boolean hasNewImage(AdmissionRequest request) {
    return request.operation() == Operation.CREATE
        || !images(oldObject(request, Pod.TYPE)).containsAll(images(object(request, Pod.TYPE)));
  }

  private static Set<String> images(Pod pod) {
    return allContainers(pod.spec()).stream().map(Container::image).collect(Collectors.toSet());
  }
}
