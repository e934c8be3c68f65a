package io.binnacle.dashboard.pods;

import io.binnacle.apimachinery.codec.PartialJsonReader;
import io.binnacle.apimachinery.diff.Excerpt;
import io.binnacle.dashboard.objects.ObjectSummary;
import io.binnacle.dashboard.objects.UserObjects;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Counts the Pods that have each image. Reads only one Pod of each template, since a workload can
/// have 150,000.
final class PodImages {
  /// The Pods of further templates are not counted.
  private static final int MAX_TEMPLATES = 200;

  private static final int MAX_IMAGES = 30;
  private static final int MAX_IMAGE_LENGTH = 500;

  /// The controllers that create all Pods of a revision from one template.
  private static final Set<String> TEMPLATE_OWNERS =
      Set.of(
          "ReplicaSet.apps",
          "StatefulSet.apps",
          "DaemonSet.apps",
          "Job.batch",
          "ReplicationController");

  private static final PartialJsonReader IMAGES =
      PartialJsonReader.only(
          "spec.initContainers.name",
          "spec.initContainers.image",
          "spec.containers.name",
          "spec.containers.image");

  private PodImages() {}

  private record Template(String owner, String revision) {}

  private record Image(String container, String image) {}

  record Count(String container, String image, int pods) {}

  static List<Count> of(UserObjects objects, List<ObjectSummary> pods) {
    Map<Image, Integer> counts = new LinkedHashMap<>();
    for (List<ObjectSummary> alike : byTemplate(pods).values()) {
      for (Image image : images(objects.read(alike.getFirst(), IMAGES))) {
        if (counts.size() < MAX_IMAGES || counts.containsKey(image)) {
          counts.merge(image, alike.size(), Integer::sum);
        }
      }
    }
    return counts.entrySet().stream()
        .map(each -> new Count(each.getKey().container(), each.getKey().image(), each.getValue()))
        .toList();
  }

  private static Map<Template, List<ObjectSummary>> byTemplate(List<ObjectSummary> pods) {
    Map<Template, List<ObjectSummary>> groups = new LinkedHashMap<>();
    for (ObjectSummary pod : pods) {
      Template template = templateOf(pod);
      if (groups.size() < MAX_TEMPLATES || groups.containsKey(template)) {
        groups.computeIfAbsent(template, _ -> new ArrayList<>()).add(pod);
      }
    }
    return groups;
  }

  private static Template templateOf(ObjectSummary pod) {
    for (ObjectSummary.Owner owner : pod.owners()) {
      if (TEMPLATE_OWNERS.contains(owner.kind().qualifiedKind())) {
        return new Template(owner.uid(), pod.labels().text("controller-revision-hash").orElse(""));
      }
    }
    return new Template(pod.uid(), "");
  }

  private static List<Image> images(ObjectValue pod) {
    return Stream.of("initContainers", "containers")
        .flatMap(list -> pod.objects("spec", list).stream())
        .limit(MAX_IMAGES)
        .map(
            container ->
                new Image(
                    container.text("name").orElse(""),
                    Excerpt.of(container.text("image").orElse(""), MAX_IMAGE_LENGTH)))
        .toList();
  }
}
