package io.binnacle.controllers.statefulset;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.OwnerReference;
import io.binnacle.controllers.pod.PodTemplate;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// What stays the same when a pod of a StatefulSet is replaced: its name, its host name and its
/// volumes.
///
/// @param ordinal the number at the end of the name
record PodIdentity(StatefulSetSpec spec, int ordinal) {
  private static final Pattern NAME = Pattern.compile("(.*)-(0|[1-9][0-9]*)");

  /// The label with the name of the revision whose template a pod has.
  private static final String REVISION_LABEL = "controller-revision-hash";

  private static final String NAME_LABEL = "statefulset.kubernetes.io/pod-name";
  private static final String INDEX_LABEL = "apps.kubernetes.io/pod-index";

  /// Returns the ordinal of a pod; empty if its name does not belong to the StatefulSet.
  static OptionalInt ordinalOf(ObjectValue pod, ObjectValue set) {
    Matcher matcher = NAME.matcher(ObjectMeta.name(pod));
    if (!matcher.matches() || !matcher.group(1).equals(ObjectMeta.name(set))) {
      return OptionalInt.empty();
    }
    try {
      return OptionalInt.of(Integer.parseInt(matcher.group(2)));
    } catch (NumberFormatException tooLarge) {
      return OptionalInt.empty();
    }
  }

  static String revisionOf(ObjectValue pod) {
    return ObjectMeta.labels(pod).text(REVISION_LABEL).orElse("");
  }

  private String podName() {
    return ObjectMeta.name(spec.set()) + "-" + ordinal;
  }

  /// Returns a new pod.
  ///
  /// @param revision the name of the revision that has the template
  ObjectValue podOf(ObjectValue template, String revision) {
    ObjectValue pod =
        PodTemplate.podOf(
                template,
                ObjectMeta.name(spec.set()),
                OwnerReference.controller(StatefulSetController.KIND, spec.set()))
            .withAt(Value.of(podName()), "metadata", "name")
            .withAt(Value.of(revision), "metadata", "labels", REVISION_LABEL)
            .withAt(Value.of(podName()), "spec", "hostname");
    String service = spec.set().text("spec", "serviceName").orElse("");
    return applyTo(
        service.isEmpty()
            ? pod.withoutAt("spec", "subdomain")
            : pod.withAt(Value.of(service), "spec", "subdomain"));
  }

  /// Returns a pod with the labels and volumes of this identity; the pod itself if it has them.
  ObjectValue applyTo(ObjectValue pod) {
    ObjectValue named =
        podName().equals(ObjectMeta.labels(pod).text(NAME_LABEL).orElse(""))
            ? pod
            : pod.withAt(Value.of(podName()), "metadata", "labels", NAME_LABEL)
                .withAt(Value.of(Integer.toString(ordinal)), "metadata", "labels", INDEX_LABEL);
    return withVolumes(named);
  }

  private ObjectValue withVolumes(ObjectValue pod) {
    List<ObjectValue> existing = pod.objects("spec", "volumes");
    List<ObjectValue> claimed = spec.claimTemplates().stream().map(this::volumeOf).toList();
    if (claimed.stream()
        .allMatch(volume -> existing.stream().anyMatch(other -> isSame(other, volume)))) {
      return pod;
    }
    List<Value> volumes = new ArrayList<>(claimed);
    existing.stream()
        .filter(volume -> claimed.stream().noneMatch(claim -> nameOf(claim).equals(nameOf(volume))))
        .forEach(volumes::add);
    return pod.withAt(new ListValue(volumes), "spec", "volumes");
  }

  private ObjectValue volumeOf(ObjectValue claimTemplate) {
    ObjectValue source =
        ObjectValue.of("claimName", Value.of(spec.claimName(claimTemplate, ordinal)));
    return ObjectValue.builder()
        .put("name", ObjectMeta.name(claimTemplate))
        .put("persistentVolumeClaim", source)
        .build();
  }

  private static boolean isSame(ObjectValue volume, ObjectValue claimed) {
    return nameOf(volume).equals(nameOf(claimed))
        && volume
            .text("persistentVolumeClaim", "claimName")
            .equals(claimed.text("persistentVolumeClaim", "claimName"));
  }

  private static String nameOf(ObjectValue volume) {
    return volume.text("name").orElse("");
  }
}
