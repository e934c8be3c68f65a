package io.binnacle.admission.toleration;

import io.binnacle.apimachinery.pod.Taint;
import io.binnacle.apimachinery.pod.Toleration;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.MutatingAdmission;
import io.binnacle.spi.admission.Mutation;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The admission plugin DefaultTolerationSeconds: pods tolerate nodes that are not ready or
/// unreachable for five minutes, unless they have such tolerations themselves. Thread-safe.
final class DefaultTolerationSeconds implements MutatingAdmission {
  private static final GroupVersionResource PODS = GroupVersionResource.core("pods");
  private static final List<String> TAINTS =
      List.of("node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable");
  private static final long SECONDS = 300;

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    return (operation == Operation.CREATE || operation == Operation.UPDATE)
        && resource.equals(PODS)
        && subresource.isEmpty();
  }

  @Override
  public Mutation mutate(AdmissionRequest request) {
    ObjectValue pod = request.object().orElse(ObjectValue.empty());
    List<Toleration> declared = Toleration.of(pod);
    List<Toleration> added = new ArrayList<>();
    for (String key : TAINTS) {
      Taint taint = new Taint(key, "", Taint.NO_EXECUTE);
      if (declared.stream().noneMatch(toleration -> toleration.appliesTo(taint))) {
        added.add(new Toleration(key, "Exists", "", taint.effect(), Optional.of(SECONDS)));
      }
    }
    return added.isEmpty()
        ? new Mutation.Unchanged()
        : new Mutation.Changed(Toleration.addAll(pod, added), List.of());
  }
}
