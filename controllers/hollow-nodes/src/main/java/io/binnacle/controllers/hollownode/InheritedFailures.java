package io.binnacle.controllers.hollownode;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.kinds.simulation.PodOrigin;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.core.v1.Pod;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/// Gives a new Pod the rules of the broken Pods that its template had in a cluster dump. See
/// [PodOrigin]. Thread-safe.
record InheritedFailures(Informer configMaps, ObjectReader objects) {

  Pod applyTo(Pod pod) throws SpiException {
    Optional<PodOrigin> origin = PodOrigin.of(pod);
    if (origin.isEmpty()) {
      return pod;
    }
    for (PodOrigin each : List.of(origin.get(), origin.get().ofAnyInstance())) {
      ObjectValue failures =
          configMaps
              .get(each.failures())
              .flatMap(map -> map.object("data"))
              .orElse(ObjectValue.empty());
      for (String revision : failures.names()) {
        if (hasTemplateOf(revision, each, pod.namespace())) {
          return annotated(pod, failures.text(revision).orElse(""));
        }
      }
    }
    return pod;
  }

  private boolean hasTemplateOf(String revision, PodOrigin origin, String namespace)
      throws SpiException {
    if (revision.equals(origin.revision())) {
      return true;
    }
    Optional<ObjectValue> broken = template(origin, new ObjectKey(namespace, revision));
    return broken.isPresent()
        && broken.equals(template(origin, new ObjectKey(namespace, origin.revision())));
  }

  /// Leaves out what `kubectl rollout restart` changes, which repairs nothing.
  private Optional<ObjectValue> template(PodOrigin origin, ObjectKey revision) throws SpiException {
    return objects
        .get(origin.revisions(), revision)
        .flatMap(found -> found.object("data").orElse(found).object("spec", "template"))
        .map(
            template -> {
              ObjectValue annotations =
                  template.object("metadata", "annotations").orElse(ObjectValue.empty());
              return template
                  .withoutAt("metadata", "labels", "pod-template-hash")
                  .withoutAt("metadata", "creationTimestamp")
                  .withAt(
                      annotations.without("kubectl.kubernetes.io/restartedAt"),
                      "metadata",
                      "annotations");
            });
  }

  /// The Pod's own rules take precedence.
  private static Pod annotated(Pod pod, String json) {
    try {
      Pod result = pod;
      if (JsonReader.read(json.getBytes(StandardCharsets.UTF_8)) instanceof ObjectValue rules) {
        for (String name : rules.names()) {
          if (name.startsWith(PodRules.PREFIX) && pod.annotation(name).isEmpty()) {
            result = result.withAnnotation(name, rules.text(name).orElse(""));
          }
        }
      }
      return result;
    } catch (MalformedException edited) {
      return pod;
    }
  }
}
