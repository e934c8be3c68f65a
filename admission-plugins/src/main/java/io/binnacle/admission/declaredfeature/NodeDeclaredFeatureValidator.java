package io.binnacle.admission.declaredfeature;

import static io.binnacle.admission.AdmissionRequests.object;
import static io.binnacle.admission.AdmissionRequests.oldObject;

import io.binnacle.admission.AdmissionErrors;
import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.admission.ValidatingAdmission;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.Quantity;
import io.binnacle.views.client.TypedReader;
import io.binnacle.views.core.v1.Container;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.PodSpec;
import io.binnacle.views.core.v1.ResourceRequirements;
import io.binnacle.views.core.v1.Volume;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The admission plugin NodeDeclaredFeatureValidator: a pod on a node is changed only in ways that
/// the node's kubelet supports, as it declares in `status.declaredFeatures`. Of the fields of a pod
/// that can be changed, this concerns resources at pod level and those of init containers.
/// Thread-safe.
public final class NodeDeclaredFeatureValidator implements ValidatingAdmission {
  private static final String POD_LEVEL = "InPlacePodLevelResourcesVerticalScaling";
  private static final String INIT_CONTAINERS = "InPlacePodVerticalScalingInitContainers";

  private static final String MEMORY_VOLUMES = "InPlacePodVerticalScalingMemoryBackedVolumes";

  private final TypedReader objects;

  /// @param objects reads nodes
  public NodeDeclaredFeatureValidator(TypedReader objects) {
    this.objects = objects;
  }

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    return operation == Operation.UPDATE
        && resource.equals(Pod.TYPE.resource())
        && (subresource.isEmpty() || subresource.equals("resize"));
  }

  @Override
  public Verdict validate(AdmissionRequest request) throws SpiException {
    PodSpec spec = object(request, Pod.TYPE).spec();
    String nodeName = spec.nodeName();
    if (nodeName.isEmpty()) {
      return Verdict.allowed();
    }
    List<String> required = requiredFeatures(oldObject(request, Pod.TYPE).spec(), spec);
    if (required.isEmpty()) {
      return Verdict.allowed();
    }
    Optional<Node> node = objects.get(Node.TYPE, "", nodeName);
    if (node.isEmpty()) {
      return AdmissionErrors.deny(request, "node \"" + nodeName + "\" not found");
    }
    List<String> declared = node.get().status().declaredFeatures();
    List<String> missing =
        required.stream().filter(feature -> !declared.contains(feature)).toList();
    return missing.isEmpty()
        ? Verdict.allowed()
        : AdmissionErrors.deny(
            request,
            "pod update requires features "
                + String.join(", ", missing)
                + " which are not available on node \""
                + nodeName
                + "\"");
  }

  /// Returns the features that a change needs, in the order of their names.
  private static List<String> requiredFeatures(PodSpec old, PodSpec spec) {
    List<String> features = new ArrayList<>();
    if (!areEqual(old.resources(), spec.resources())) {
      features.add(POD_LEVEL);
    }
    List<Container> before = old.initContainers();
    List<Container> after = spec.initContainers();
    for (int i = 0; i < Math.min(before.size(), after.size()); i++) {
      boolean isSidecar = before.get(i).restartPolicy().orElse("").equals("Always");
      if (!isSidecar && !areEqual(before.get(i).resources(), after.get(i).resources())) {
        features.add(INIT_CONTAINERS);
        break;
      }
    }
    Map<String, Volume> volumes = HashTables.firstBy(old.volumes(), Volume::name);
    if (spec.volumes().stream()
        .anyMatch(volume -> isResized(volumes.getOrDefault(volume.name(), volume), volume))) {
      features.add(MEMORY_VOLUMES);
    }
    return features;
  }

  private static boolean isResized(Volume before, Volume after) {
    return after.emptyDir().medium().equals("Memory")
        && !before
            .emptyDir()
            .sizeLimit()
            .map(Quantity::canonical)
            .equals(after.emptyDir().sizeLimit().map(Quantity::canonical));
  }

  private static boolean areEqual(ResourceRequirements before, ResourceRequirements after) {
    return before.isPresent() == after.isPresent()
        && ResourceList.of(before.requests()).hasEqualQuantities(ResourceList.of(after.requests()))
        && ResourceList.of(before.limits()).hasEqualQuantities(ResourceList.of(after.limits()));
  }
}
