package io.binnacle.admission.node;

import static io.binnacle.admission.AdmissionRequests.object;
import static io.binnacle.admission.AdmissionRequests.oldObject;

import io.binnacle.admission.AdmissionRequests;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.client.TypedReader;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.meta.v1.OwnerReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Restricts which pods a kubelet may write: it may create only mirror pods, and may change, evict
/// and delete only pods on its node.
final class PodRestriction {
  static final String MIRROR = "kubernetes.io/config.mirror";

  /// What a kubelet may do to a pod on its node.
  private enum Write {
    CREATE("", Operation.CREATE, "create pods"),
    DELETE("", Operation.DELETE, "delete pods"),
    REPORT("status", Operation.UPDATE, "update pod status for pods"),
    EVICT("eviction", Operation.CREATE, "evict pods");

    private final String subresource;
    private final Operation operation;
    private final String description;

    Write(String subresource, Operation operation, String description) {
      this.subresource = subresource;
      this.operation = operation;
      this.description = description;
    }

    boolean matches(AdmissionRequest request) {
      return request.subresource().equals(subresource) && request.operation() == operation;
    }
  }

  /// A part of a pod that a kubelet must not change when it reports the pod's status.
  private record ProtectedField(String description, Function<Pod, Object> value) {}

  private final TypedReader objects;
  private final List<ProtectedField> protectedFields;

  PodRestriction(TypedReader objects, KubernetesFeatures features) {
    this.objects = objects;
    this.protectedFields = protectedFields(features);
  }

  private static List<ProtectedField> protectedFields(KubernetesFeatures features) {
    List<ProtectedField> fields = new ArrayList<>();
    fields.add(new ProtectedField("labels through pod status", Pod::labels));
    // Upstream's message has this typing error.
    fields.add(
        new ProtectedField("resource claim statues", pod -> pod.status().resourceClaimStatuses()));
    fields.add(
        new ProtectedField(
            "extended resource claim status", pod -> pod.status().extendedResourceClaimStatus()));
    if (VersionChange.NODE_ALLOCATABLE_CLAIMS_RESTRICTED.isIn(features)) {
      fields.add(
          new ProtectedField(
              "node allocatable resource claim statuses",
              pod -> pod.status().nodeAllocatableResourceClaimStatuses()));
    }
    return List.copyOf(fields);
  }

  void check(String node, AdmissionRequest request) throws Refusal, SpiException {
    Write write =
        Stream.of(Write.values())
            .filter(each -> each.matches(request))
            .findFirst()
            .orElseThrow(() -> unexpected(node, request));
    Pod pod = affectedPod(write, request);
    if (write == Write.CREATE && pod.annotation(MIRROR).isEmpty()) {
      throw Refusal.of(
          "pod does not have \"%s\" annotation, node \"%s\" can only create mirror pods"
              .formatted(MIRROR, node));
    }
    if (!pod.spec().nodeName().equals(node)) {
      String rule = "can only " + write.description + " with spec.nodeName set to itself";
      throw write == Write.EVICT
          ? Refusal.of("node " + node + " " + rule)
          : Refusal.ofNode(node, rule);
    }
    if (write == Write.CREATE) {
      checkOwner(node, pod.metadata().ownerReferences());
      checkReferences(node, pod);
    } else if (write == Write.REPORT) {
      checkProtectedFields(node, pod, object(request, Pod.TYPE));
    }
  }

  private static Refusal unexpected(String node, AdmissionRequest request) {
    Operation operation = request.operation();
    return Refusal.of(
        switch (request.subresource()) {
          case "" ->
              "unexpected operation \"%s\", node \"%s\" can only create and delete mirror pods"
                  .formatted(operation, node);
          case "status" -> "unexpected operation \"" + operation + "\"";
          case "eviction" -> "unexpected operation " + operation;
          default ->
              "unexpected pod subresource \"%s\", only 'status' and 'eviction' are allowed"
                  .formatted(request.subresource());
        });
  }

  /// Returns the pod whose node decides: the stored one, unless the request creates it.
  private Pod affectedPod(Write write, AdmissionRequest request) throws Refusal, SpiException {
    return switch (write) {
      case CREATE -> object(request, Pod.TYPE);
      case REPORT -> oldObject(request, Pod.TYPE);
      case DELETE -> pod(objects, request.key());
      case EVICT -> {
        String name = AdmissionRequests.name(request);
        if (name.isEmpty()) {
          throw Refusal.of("could not determine pod from request data");
        }
        yield pod(objects, new ObjectKey(request.key().namespace(), name));
      }
    };
  }

  static Pod pod(TypedReader objects, ObjectKey key) throws Refusal, SpiException {
    return objects.get(Pod.TYPE, key).orElseThrow(() -> Refusal.notFound("pod", key.name()));
  }

  private void checkOwner(String node, List<OwnerReference> owners) throws Refusal, SpiException {
    String messagePrefix = "node \"" + node + "\" can only create pods with ";
    if (owners.size() > 1) {
      throw Refusal.of(messagePrefix + "a single owner reference set to itself");
    }
    OwnerReference owner = owners.isEmpty() ? new OwnerReference() : owners.getFirst();
    if (!owner.apiVersion().equals("v1")
        || !owner.kind().equals("Node")
        || !owner.name().equals(node)) {
      throw Refusal.of(messagePrefix + "an owner reference set to itself");
    }
    if (!owner.controller().orElse(false)) {
      throw Refusal.of(messagePrefix + "a controller owner reference set to itself");
    }
    if (owner.blockOwnerDeletion().orElse(false)) {
      throw Refusal.ofNode(node, "must not set blockOwnerDeletion on an owner reference");
    }
    String expected =
        objects.get(Node.TYPE, "", node).orElseThrow(() -> Refusal.notFound("node", node)).uid();
    String uid = owner.uid();
    if (!uid.equals(expected)) {
      throw Refusal.of("node " + node + " UID mismatch: expected " + uid + " got " + expected);
    }
  }

  private static void checkReferences(String node, Pod pod) throws Refusal {
    Optional<String> reference = MirrorPodReferences.first(pod.spec());
    if (reference.isPresent()) {
      throw Refusal.ofNode(node, "can not create pods that reference " + reference.get());
    }
  }

  private void checkProtectedFields(String node, Pod old, Pod pod) throws Refusal {
    for (ProtectedField field : protectedFields) {
      if (!field.value().apply(old).equals(field.value().apply(pod))) {
        throw Refusal.ofNode(node, "cannot update " + field.description());
      }
    }
  }
}
