package com.example.myplugin;

import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.admission.ValidatingAdmission;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.Status;

/// Refuses Deployments with too many replicas. Thread-safe, as the server needs it.
final class ReplicaLimit implements ValidatingAdmission {
  private final int maxReplicas;

  ReplicaLimit(int maxReplicas) {
    this.maxReplicas = maxReplicas;
  }

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    // `kubectl scale` writes a Scale, which has `spec.replicas` too.
    return resource.qualifiedResource().equals("deployments.apps")
        && (subresource.isEmpty() || subresource.equals("scale"))
        && operation != Operation.DELETE;
  }

  @Override
  public Verdict validate(AdmissionRequest request) {
    long replicas = request.object().orElseThrow().integer("spec", "replicas").orElse(0L);
    if (replicas <= maxReplicas) {
      return Verdict.allowed();
    }
    String message = "%d replicas are too many: the limit is %d".formatted(replicas, maxReplicas);
    return new Verdict.Denied(Status.failure(403, "Forbidden", message));
  }
}
