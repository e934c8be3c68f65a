package io.binnacle.apis.core.podspec;

import static io.binnacle.apis.defaults.ListItems.mapObjectsAt;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apis.kind.GatedFeature;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// A gated feature of pod specifications that paths cannot describe, because values decide what
/// belongs to it. Pure.
final class GatedPodPart implements GatedFeature {
  private static final List<String> CONTAINER_LISTS =
      List.of("containers", "initContainers", "ephemeralContainers");

  private final String gate;
  private final String[] podSpec;

  /// Removes the feature from a specification. One that does not use it stays equal.
  private final UnaryOperator<ObjectValue> removal;

  private GatedPodPart(String gate, String podSpec, UnaryOperator<ObjectValue> removal) {
    this.gate = gate;
    this.podSpec = podSpec.split("\\.", -1);
    this.removal = removal;
  }

  /// Returns the features for a kind that has its pod specification at a path.
  static List<GatedFeature> at(String podSpec) {
    return List.of(
        new GatedPodPart(
            FeatureGate.CONTAINER_RESTART_RULES.gateName(),
            podSpec,
            GatedPodPart::withoutRestartRules),
        new GatedPodPart(
            FeatureGate.IMAGE_VOLUME.gateName(), podSpec, GatedPodPart::withoutImageVolumes),
        // Validation rejects any other network, so that no pod silently loses its isolation.
        new GatedPodPart(
            "NetworkIsolatedPods",
            podSpec,
            spec -> spec.hasTextAt("Default", "podNetwork") ? spec.without("podNetwork") : spec));
  }

  @Override
  public String gate() {
    return gate;
  }

  @Override
  public ObjectValue drop(ObjectValue object, Optional<ObjectValue> old) {
    return old.filter(stored -> !without(stored).equals(stored)).isPresent()
        ? object
        : without(object);
  }

  private ObjectValue without(ObjectValue object) {
    return object
        .object(podSpec)
        .map(spec -> object.withAt(removal.apply(spec), podSpec))
        .orElse(object);
  }

  /// Sidecars are older than this feature, and keep their restart policy.
  private static ObjectValue withoutRestartRules(ObjectValue spec) {
    ObjectValue result = spec;
    for (String list : CONTAINER_LISTS) {
      result =
          mapObjectsAt(
              result,
              container ->
                  list.equals("initContainers") && container.hasTextAt("Always", "restartPolicy")
                      ? container.without("restartPolicyRules")
                      : container.without("restartPolicyRules").without("restartPolicy"),
              list);
    }
    return result;
  }

  /// Removes each image volume as a whole, and its mounts.
  private static ObjectValue withoutImageVolumes(ObjectValue spec) {
    Set<String> images =
        spec.objects("volumes").stream()
            .filter(volume -> volume.has("image"))
            .map(GatedPodPart::name)
            .collect(Collectors.toSet());
    if (images.isEmpty()) {
      return spec;
    }
    ObjectValue result = withoutItems(spec, "volumes", volume -> volume.has("image"));
    for (String list : CONTAINER_LISTS) {
      result =
          mapObjectsAt(
              result,
              container ->
                  withoutItems(container, "volumeMounts", mount -> images.contains(name(mount))),
              list);
    }
    return result;
  }

  private static ObjectValue withoutItems(
      ObjectValue holder, String list, Predicate<ObjectValue> isRemoved) {
    List<Value> kept =
        holder.objects(list).stream().filter(isRemoved.negate()).map(Value.class::cast).toList();
    return kept.isEmpty() ? holder.without(list) : holder.with(list, new ListValue(kept));
  }

  private static String name(ObjectValue item) {
    return item.text("name").orElse("");
  }
}
