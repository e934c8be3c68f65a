package io.binnacle.admission.declaredfeature;

import io.binnacle.admission.AdmissionErrors;
import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.admission.ValidatingAdmission;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The admission plugin NodeDeclaredFeatureValidator: a pod on a node is changed only in ways that
/// the node's kubelet supports, as it declares in `status.declaredFeatures`. Of the fields of a pod
/// that can be changed, this concerns resources at pod level and those of init containers.
/// Thread-safe.
///
/// @param objects reads nodes
public record NodeDeclaredFeatureValidator(ObjectReader objects) implements ValidatingAdmission {
  private static final GroupVersionResource PODS = GroupVersionResource.core("pods");
  private static final GroupVersionResource NODES = GroupVersionResource.core("nodes");
  private static final String POD_LEVEL = "InPlacePodLevelResourcesVerticalScaling";
  private static final String INIT_CONTAINERS = "InPlacePodVerticalScalingInitContainers";

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    return operation == Operation.UPDATE
        && resource.equals(PODS)
        && (subresource.isEmpty() || subresource.equals("resize"));
  }

  @Override
  public Verdict validate(AdmissionRequest request) throws SpiException {
    ObjectValue pod = request.object().orElse(ObjectValue.empty());
    ObjectValue old = request.oldObject().orElse(ObjectValue.empty());
    String nodeName = pod.text("spec", "nodeName").orElse("");
    if (nodeName.isEmpty()) {
      return Verdict.allowed();
    }
    List<String> required = requiredFeatures(old, pod);
    if (required.isEmpty()) {
      return Verdict.allowed();
    }
    Optional<ObjectValue> node = objects.get(NODES, new ObjectKey("", nodeName));
    if (node.isEmpty()) {
      return new Verdict.Denied(
          AdmissionErrors.forbidden(request, "node \"" + nodeName + "\" not found"));
    }
    List<Value> declared = node.get().items("status", "declaredFeatures");
    List<String> missing =
        required.stream().filter(feature -> !declared.contains(Value.of(feature))).toList();
    return missing.isEmpty()
        ? Verdict.allowed()
        : new Verdict.Denied(
            AdmissionErrors.forbidden(
                request,
                "pod update requires features "
                    + String.join(", ", missing)
                    + " which are not available on node \""
                    + nodeName
                    + "\""));
  }

  /// Returns the features that a change needs, in the order of their names.
  private static List<String> requiredFeatures(ObjectValue old, ObjectValue pod) {
    List<String> features = new ArrayList<>();
    if (!hasEqualResources(
        old.object("spec").orElse(ObjectValue.empty()),
        pod.object("spec").orElse(ObjectValue.empty()))) {
      features.add(POD_LEVEL);
    }
    List<ObjectValue> before = old.objects("spec", "initContainers");
    List<ObjectValue> after = pod.objects("spec", "initContainers");
    for (int i = 0; i < Math.min(before.size(), after.size()); i++) {
      boolean isSidecar = before.get(i).hasTextAt("Always", "restartPolicy");
      if (!isSidecar && !hasEqualResources(before.get(i), after.get(i))) {
        features.add(INIT_CONTAINERS);
        break;
      }
    }
    return features;
  }

  private static boolean hasEqualResources(ObjectValue before, ObjectValue after) {
    return before.object("resources").isPresent() == after.object("resources").isPresent()
        && List.of("requests", "limits").stream()
            .allMatch(
                field ->
                    ResourceList.at(before, "resources", field)
                        .hasEqualQuantities(ResourceList.at(after, "resources", field)));
  }
}
