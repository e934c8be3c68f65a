package io.binnacle.admission.node;

import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Optional;

/// Restricts which pods a kubelet may write: it may create only mirror pods, and may change, evict
/// and delete only pods on its node.
record PodRestriction(ObjectReader objects) {
  static final GroupVersionResource PODS = GroupVersionResource.core("pods");
  private static final GroupVersionResource NODES = GroupVersionResource.core("nodes");
  private static final String MIRROR = "kubernetes.io/config.mirror";

  void check(String node, AdmissionRequest request) throws Refusal, SpiException {
    switch (request.subresource()) {
      case "" -> checkPod(node, request);
      case "status" -> checkStatus(node, request);
      case "eviction" -> checkEviction(node, request);
      default ->
          throw Refusal.of(
              request,
              "unexpected pod subresource \""
                  + request.subresource()
                  + "\", only 'status' and 'eviction' are allowed");
    }
  }

  private void checkPod(String node, AdmissionRequest request) throws Refusal, SpiException {
    switch (request.operation()) {
      case CREATE -> checkCreation(node, request);
      case DELETE -> {
        if (!nodeOf(pod(request.key())).equals(node)) {
          throw Refusal.of(
              request,
              "node \"" + node + "\" can only delete pods with spec.nodeName set to itself");
        }
      }
      default ->
          throw Refusal.of(
              request,
              "unexpected operation \""
                  + request.operation()
                  + "\", node \""
                  + node
                  + "\" can only create and delete mirror pods");
    }
  }

  ObjectValue pod(ObjectKey key) throws Refusal, SpiException {
    Optional<ObjectValue> found = objects.get(PODS, key);
    if (found.isEmpty()) {
      throw Refusal.notFound("pod", key.name());
    }
    return found.get();
  }

  static String nodeOf(ObjectValue pod) {
    return pod.text("spec", "nodeName").orElse("");
  }

  private void checkCreation(String node, AdmissionRequest request) throws Refusal, SpiException {
    ObjectValue pod = request.object().orElse(ObjectValue.empty());
    if (pod.at("metadata", "annotations", MIRROR).isEmpty()) {
      throw Refusal.of(
          request,
          "pod does not have \""
              + MIRROR
              + "\" annotation, node \""
              + node
              + "\" can only create mirror pods");
    }
    if (!nodeOf(pod).equals(node)) {
      throw Refusal.of(
          request, "node \"" + node + "\" can only create pods with spec.nodeName set to itself");
    }
    checkOwner(node, request, pod.items("metadata", "ownerReferences"));
    Optional<String> reference = MirrorPodReferences.first(pod);
    if (reference.isPresent()) {
      throw Refusal.of(
          request, "node \"" + node + "\" can not create pods that reference " + reference.get());
    }
  }

  private void checkOwner(String node, AdmissionRequest request, List<Value> owners)
      throws Refusal, SpiException {
    String messagePrefix = "node \"" + node + "\" can only create pods with ";
    if (owners.size() > 1) {
      throw Refusal.of(request, messagePrefix + "a single owner reference set to itself");
    }
    if (owners.isEmpty()
        || !(owners.getFirst() instanceof ObjectValue owner)
        || !owner.hasTextAt("v1", "apiVersion")
        || !owner.hasTextAt("Node", "kind")
        || !owner.hasTextAt(node, "name")) {
      throw Refusal.of(request, messagePrefix + "an owner reference set to itself");
    }
    if (!owner.flag("controller")) {
      throw Refusal.of(request, messagePrefix + "a controller owner reference set to itself");
    }
    if (owner.flag("blockOwnerDeletion")) {
      throw Refusal.of(
          request, "node \"" + node + "\" must not set blockOwnerDeletion on an owner reference");
    }
    Optional<ObjectValue> nodeObject = objects.get(NODES, new ObjectKey("", node));
    if (nodeObject.isEmpty()) {
      throw Refusal.notFound("node", node);
    }
    String expected = nodeObject.get().text("metadata", "uid").orElse("");
    String uid = owner.text("uid").orElse("");
    if (!uid.equals(expected)) {
      throw Refusal.of(
          request, "node " + node + " UID mismatch: expected " + uid + " got " + expected);
    }
  }

  private static void checkStatus(String node, AdmissionRequest request) throws Refusal {
    if (request.operation() != Operation.UPDATE) {
      throw Refusal.of(request, "unexpected operation \"" + request.operation() + "\"");
    }
    ObjectValue old = request.oldObject().orElse(ObjectValue.empty());
    ObjectValue pod = request.object().orElse(ObjectValue.empty());
    if (!nodeOf(old).equals(node)) {
      throw Refusal.of(
          request,
          "node \""
              + node
              + "\" can only update pod status for pods with spec.nodeName set to"
              + " itself");
    }
    if (!labels(old).equals(labels(pod))) {
      throw Refusal.of(request, "node \"" + node + "\" cannot update labels through pod status");
    }
    // Upstream's message has this typing error.
    if (!old.items("status", "resourceClaimStatuses")
        .equals(pod.items("status", "resourceClaimStatuses"))) {
      throw Refusal.of(request, "node \"" + node + "\" cannot update resource claim statues");
    }
    if (!old.object("status", "extendedResourceClaimStatus")
        .equals(pod.object("status", "extendedResourceClaimStatus"))) {
      throw Refusal.of(
          request, "node \"" + node + "\" cannot update extended resource claim status");
    }
  }

  private static ObjectValue labels(ObjectValue pod) {
    return pod.object("metadata", "labels").orElse(ObjectValue.empty());
  }

  private void checkEviction(String node, AdmissionRequest request) throws Refusal, SpiException {
    if (request.operation() != Operation.CREATE) {
      throw Refusal.of(request, "unexpected operation " + request.operation());
    }
    String name =
        request.key().name().isEmpty()
            ? request.object().flatMap(object -> object.text("metadata", "name")).orElse("")
            : request.key().name();
    if (name.isEmpty()) {
      throw Refusal.of(request, "could not determine pod from request data");
    }
    if (!nodeOf(pod(new ObjectKey(request.key().namespace(), name))).equals(node)) {
      throw Refusal.of(
          request, "node " + node + " can only evict pods with spec.nodeName set to itself");
    }
  }
}
