package io.binnacle.admission.taint;

import static io.binnacle.admission.AdmissionRequests.changed;
import static io.binnacle.admission.AdmissionRequests.object;

import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.MutatingAdmission;
import io.binnacle.spi.admission.Mutation;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.views.ListView;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.Taint;

/// The admission plugin TaintNodesByCondition: new nodes get the taint `not-ready`, so that no pods
/// are scheduled before the node's conditions are known. Thread-safe.
public final class TaintNodesByCondition implements MutatingAdmission {
  private static final String NOT_READY = "node.kubernetes.io/not-ready";
  private static final String NO_SCHEDULE = "NoSchedule";

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    return operation == Operation.CREATE
        && resource.equals(Node.TYPE.resource())
        && subresource.isEmpty();
  }

  @Override
  public Mutation mutate(AdmissionRequest request) {
    Node node = object(request, Node.TYPE);
    ListView<Taint> taints = node.spec().taints();
    if (taints.anyMatch(
        taint -> taint.key().equals(NOT_READY) && taint.effect().equals(NO_SCHEDULE))) {
      return new Mutation.Unchanged();
    }
    Taint notReady = new Taint().withKey(NOT_READY).withEffect(NO_SCHEDULE);
    return changed(node.withSpec(spec -> spec.withTaints(taints.plus(notReady))));
  }
}
