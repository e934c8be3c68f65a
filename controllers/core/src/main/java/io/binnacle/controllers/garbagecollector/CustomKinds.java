package io.binnacle.controllers.garbagecollector;

import io.binnacle.controllers.meta.Conditions;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ApiResource;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// Checks whether the server already serves the kinds of all CustomResourceDefinitions. The server
/// begins to serve them shortly after it has reported a definition. Thread-safe.
final class CustomKinds {
  static final GroupVersionResource DEFINITIONS =
      new GroupVersionResource("apiextensions.k8s.io", "v1", "customresourcedefinitions");

  /// The delay before the next check.
  static final Duration SERVING_DELAY = Duration.ofMillis(100);

  private final Supplier<List<ApiResource>> resources;

  /// The served versions of the established definitions, by name. Definitions are large, so only
  /// this is remembered of them.
  private final Map<String, List<String>> established = new HashMap<>();

  /// The names of the definitions that existed at the last check.
  private final Set<String> previous = new HashSet<>();

  /// The names of the CRDs that have or had a conversion webhook. A watch that the webhook has
  /// stalled catches up only some time after the webhook is removed.
  private final Set<String> convertedByWebhook = new HashSet<>();

  /// @param resources returns what the server serves now
  CustomKinds(Supplier<List<ApiResource>> resources) {
    this.resources = resources;
  }

  /// Called for each change of a definition.
  synchronized void changed(Optional<ObjectValue> before, Optional<ObjectValue> after) {
    before.ifPresent(definition -> established.remove(ObjectMeta.name(definition)));
    after
        .filter(definition -> Conditions.isTrue(definition, "Established"))
        .ifPresent(
            definition -> established.put(ObjectMeta.name(definition), servedVersions(definition)));
    if (after.isEmpty()) {
      before.map(ObjectMeta::name).ifPresent(convertedByWebhook::remove);
    }
    after
        .filter(definition -> definition.hasTextAt("Webhook", "spec", "conversion", "strategy"))
        .map(ObjectMeta::name)
        .ifPresent(convertedByWebhook::add);
  }

  synchronized boolean hasUsedConversionWebhook(Kind kind) {
    return convertedByWebhook.contains(kind.resource().qualifiedResource());
  }

  /// Whether the definition of a kind stays, but serves no version. Its objects then stay too.
  static boolean isDefinedButUnserved(Kind kind, ObjectReader objects) throws SpiException {
    return objects
        .get(DEFINITIONS, new ObjectKey("", kind.resource().qualifiedResource()))
        .filter(definition -> !ObjectMeta.isBeingDeleted(definition))
        .filter(definition -> servedVersions(definition).isEmpty())
        .isPresent();
  }

  private static List<String> servedVersions(ObjectValue definition) {
    return definition.objects("spec", "versions").stream()
        .filter(version -> version.flag("served"))
        .flatMap(version -> version.text("name").stream())
        .toList();
  }

  synchronized boolean areServed() {
    Map<String, String> served = new HashMap<>();
    for (ApiResource resource : resources.get()) {
      served.put(resource.address().qualifiedResource(), resource.address().version());
    }
    boolean areServed = true;
    for (Map.Entry<String, List<String>> definition : established.entrySet()) {
      List<String> definedVersions = definition.getValue();
      String version = served.get(definition.getKey());
      // A definition can have no served version.
      areServed &= version == null ? definedVersions.isEmpty() : definedVersions.contains(version);
    }
    previous.removeAll(established.keySet());
    areServed &= previous.stream().noneMatch(served::containsKey);
    if (areServed) {
      previous.clear();
    }
    previous.addAll(established.keySet());
    return areServed;
  }
}
