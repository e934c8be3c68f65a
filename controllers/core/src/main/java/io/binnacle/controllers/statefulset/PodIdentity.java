package io.binnacle.controllers.statefulset;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.controllers.common.workload.PodControl;
import io.binnacle.views.ListView;
import io.binnacle.views.apps.v1.StatefulSet;
import io.binnacle.views.core.v1.PersistentVolumeClaim;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.PodTemplateSpec;
import io.binnacle.views.core.v1.Volume;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// What stays the same when a pod of a StatefulSet is replaced: its name, its host name and its
/// volumes.
///
/// @param ordinal the number at the end of the name
record PodIdentity(StatefulSetRules rules, int ordinal) {
  private static final Pattern NAME = Pattern.compile("(.*)-([0-9]+)");

  /// The label with the name of the revision whose template a pod has.
  private static final String REVISION_LABEL = "controller-revision-hash";

  private static final String NAME_LABEL = "statefulset.kubernetes.io/pod-name";
  private static final String INDEX_LABEL = "apps.kubernetes.io/pod-index";

  /// Returns the ordinal of a pod; empty if its name does not belong to the StatefulSet.
  static OptionalInt ordinalOf(Pod pod, StatefulSet set) {
    Matcher matcher = NAME.matcher(pod.name());
    if (!matcher.matches() || !matcher.group(1).equals(set.name())) {
      return OptionalInt.empty();
    }
    try {
      return OptionalInt.of(Integer.parseInt(matcher.group(2)));
    } catch (NumberFormatException tooLarge) {
      return OptionalInt.empty();
    }
  }

  static String revisionOf(Pod pod) {
    return pod.label(REVISION_LABEL).orElse("");
  }

  private String podName() {
    return rules.set().name() + "-" + ordinal;
  }

  /// Returns a new pod.
  ///
  /// @param revision the name of the revision that has the template
  Pod podOf(PodTemplateSpec template, String revision) {
    String service = rules.set().spec().serviceName();
    return applyTo(
        PodControl.podOf(template, rules.set())
            .withName(podName())
            .withLabel(REVISION_LABEL, revision)
            .withSpec(spec -> spec.withHostname(podName()).withSubdomain(service)));
  }

  /// Returns a pod with the name, labels and volumes of this identity; the pod itself if it has
  /// them. As in Kubernetes, the update of an adopted pod such as `db-01` therefore fails.
  Pod applyTo(Pod pod) {
    Pod named =
        pod.name().equals(podName()) && podName().equals(pod.label(NAME_LABEL).orElse(""))
            ? pod
            : pod.withName(podName())
                .withLabel(NAME_LABEL, podName())
                .withLabel(INDEX_LABEL, Integer.toString(ordinal));
    return withVolumes(named);
  }

  private Pod withVolumes(Pod pod) {
    ListView<Volume> existing = pod.spec().volumes();
    List<Volume> claimed = rules.claimTemplates().stream().map(this::volumeOf).toList();
    Map<String, Volume> byName = new HashMap<>();
    existing.forEach(volume -> byName.put(volume.name(), volume));
    if (claimed.stream()
        .allMatch(volume -> isSame(byName.getOrDefault(volume.name(), new Volume()), volume))) {
      return pod;
    }
    Set<String> names = claimed.stream().map(Volume::name).collect(HashTables.toSet());
    List<Volume> volumes = new ArrayList<>(claimed);
    volumes.addAll(existing.filter(volume -> !names.contains(volume.name())));
    return pod.withSpec(spec -> spec.withVolumes(volumes));
  }

  private Volume volumeOf(PersistentVolumeClaim template) {
    return new Volume()
        .withName(template.name())
        .withPersistentVolumeClaim(pvc -> pvc.withClaimName(rules.claimName(template, ordinal)));
  }

  private static boolean isSame(Volume volume, Volume claimed) {
    String claimName = claimed.persistentVolumeClaim().claimName();
    return volume.name().equals(claimed.name())
        && volume.persistentVolumeClaim().claimName().equals(claimName);
  }
}
