package io.binnacle.kernel.warning;

import io.binnacle.kernel.validation.ValidatedField;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Creates the warnings about objects of the built-in kinds, which are identified by
/// `resource.group`. Pure.
public final class BuiltInWarnings {
  private static final KindWarnings NONE = (object, warnings) -> {};
  private static final Map<String, KindWarnings> KINDS = kinds();

  private BuiltInWarnings() {}

  private static Map<String, KindWarnings> kinds() {
    Map<String, KindWarnings> kinds = new HashMap<>();
    kinds.put("pods", new PodKindWarnings());
    // The arguments: whether pod names derive from the object's name, whether an update checks the
    // old template, and the path of the template's parent.
    kinds.put(
        "podtemplates",
        new WorkloadWarnings(/* namesPods= */ false, /* checksOldTemplate= */ false, List.of()));
    kinds.put(
        "replicationcontrollers",
        new WorkloadWarnings(
            /* namesPods= */ true, /* checksOldTemplate= */ true, List.of("spec")));
    kinds.put(
        "replicasets.apps",
        new WorkloadWarnings(
            /* namesPods= */ true, /* checksOldTemplate= */ false, List.of("spec")));
    kinds.put(
        "deployments.apps",
        new WorkloadWarnings(
            /* namesPods= */ true, /* checksOldTemplate= */ false, List.of("spec")));
    kinds.put(
        "daemonsets.apps",
        new WorkloadWarnings(
            /* namesPods= */ false, /* checksOldTemplate= */ false, List.of("spec")));
    kinds.put(
        "statefulsets.apps",
        new WorkloadWarnings(
            /* namesPods= */ false, /* checksOldTemplate= */ false, List.of("spec")));
    kinds.put(
        "jobs.batch",
        new WorkloadWarnings(
            /* namesPods= */ true, /* checksOldTemplate= */ false, List.of("spec")));
    kinds.put(
        "cronjobs.batch",
        new WorkloadWarnings(
            /* namesPods= */ true,
            /* checksOldTemplate= */ false,
            List.of("spec", "jobTemplate", "spec")));
    kinds.put("services", new ServiceWarnings());
    kinds.putAll(MiscellaneousWarnings.kinds());
    return Map.copyOf(kinds);
  }

  private static KindWarnings of(String qualifiedResource) {
    return KINDS.getOrDefault(qualifiedResource, NONE);
  }

  /// Returns the warnings for a client that creates an object.
  public static List<String> onCreate(String qualifiedResource, ObjectValue object) {
    List<String> warnings = new ArrayList<>();
    of(qualifiedResource).onCreate(ValidatedField.ignoringErrors(object), warnings);
    return warnings;
  }

  /// Returns the warnings for a client that updates an object.
  ///
  /// @param subresource the subresource that is updated; empty for the object itself
  public static List<String> onUpdate(
      String qualifiedResource, String subresource, ObjectValue object, ObjectValue old) {
    List<String> warnings = new ArrayList<>();
    KindWarnings kind = of(qualifiedResource);
    switch (subresource) {
      case "", "scale" ->
          kind.onUpdate(
              ValidatedField.ignoringErrors(object), ValidatedField.ignoringErrors(old), warnings);
      case "status" -> kind.onStatusUpdate(ValidatedField.ignoringErrors(object), warnings);
      default -> {
        // The other subresources have no warnings.
      }
    }
    return warnings;
  }

  private static final class PodKindWarnings implements KindWarnings {
    @Override
    public void onCreate(ValidatedField pod, List<String> warnings) {
      WorkloadWarnings.checkName(pod, "the Pod's hostname", warnings);
      PodWarnings.checkPod(pod, warnings);
    }

    @Override
    public void onStatusUpdate(ValidatedField pod, List<String> warnings) {
      for (String list : List.of("podIPs", "hostIPs")) {
        for (ValidatedField address : pod.field("status", list).items()) {
          AddressWarnings.checkAddress(address.field("ip"), warnings);
        }
      }
    }
  }
}
