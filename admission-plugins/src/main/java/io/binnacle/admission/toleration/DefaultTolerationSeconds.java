package io.binnacle.admission.toleration;

import static io.binnacle.admission.AdmissionRequests.isCreateOrUpdate;

import io.binnacle.kinds.pod.Taint;
import io.binnacle.kinds.pod.Toleration;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.MutatingAdmission;
import io.binnacle.spi.admission.Mutation;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.core.v1.Pod;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The admission plugin DefaultTolerationSeconds: pods tolerate nodes that are not ready or
/// unreachable for a while, unless they have such tolerations themselves. Thread-safe.
public final class DefaultTolerationSeconds implements MutatingAdmission {

  private final List<Toleration> defaults;

  public DefaultTolerationSeconds(DefaultTolerationSettings settings) {
    this.defaults =
        List.of(
            toleration("node.kubernetes.io/not-ready", settings.notReadySeconds()),
            toleration("node.kubernetes.io/unreachable", settings.unreachableSeconds()));
  }

  private static Toleration toleration(String key, long seconds) {
    return new Toleration(key, "Exists", "", Taint.NO_EXECUTE, Optional.of(seconds));
  }

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    return isCreateOrUpdate(operation)
        && resource.equals(Pod.TYPE.resource())
        && subresource.isEmpty();
  }

  @Override
  public Mutation mutate(AdmissionRequest request) {
    ObjectValue pod = request.object().orElse(ObjectValue.empty());
    List<Toleration> declared = Toleration.of(pod);
    List<Toleration> added = new ArrayList<>();
    for (Toleration wanted : defaults) {
      Taint taint = new Taint(wanted.key(), "", Taint.NO_EXECUTE);
      if (declared.stream().noneMatch(toleration -> toleration.appliesTo(taint))) {
        added.add(wanted);
      }
    }
    return added.isEmpty()
        ? new Mutation.Unchanged()
        : new Mutation.Changed(Toleration.addAll(pod, added), List.of());
  }
}
