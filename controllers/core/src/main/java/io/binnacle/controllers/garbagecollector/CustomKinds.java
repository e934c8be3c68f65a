package io.binnacle.controllers.garbagecollector;

import io.binnacle.kinds.meta.Conditions;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ApiResource;
import io.binnacle.views.apiextensions.v1.CustomResourceDefinition;
import io.binnacle.views.apiextensions.v1.CustomResourceDefinitionVersion;
import io.binnacle.views.client.TypedReader;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// Checks whether the server already serves the kinds of all CustomResourceDefinitions. The server
/// begins to serve them shortly after it has reported a CRD. Thread-safe.
final class CustomKinds {

  /// The delay before the next check.
  static final Duration SERVING_DELAY = Duration.ofMillis(100);

  private static final int FEW_CRDS = 100;

  /// Less than a second, so that a test that waits for an idle control plane also waits for this.
  private static final int MAX_BATCH_MILLIS = 800;

  private final Supplier<List<ApiResource>> resources;

  /// The served versions of the established CRDs, by name. CRDs are large, so only this is
  /// remembered of them.
  private final Map<String, List<String>> established = new HashMap<>();

  /// The names of the CRDs that existed at the last check.
  private final Set<String> previous = new HashSet<>();

  /// The names of the CRDs that have or had a conversion webhook. A watch that the webhook has
  /// stalled catches up only some time after the webhook is removed.
  private final Set<String> convertedByWebhook = new HashSet<>();

  /// @param resources returns what the server serves now
  CustomKinds(Supplier<List<ApiResource>> resources) {
    this.resources = resources;
  }

  /// Called for each change of a CRD.
  synchronized void changed(
      Optional<CustomResourceDefinition> before, Optional<CustomResourceDefinition> after) {
    before.ifPresent(crd -> established.remove(crd.name()));
    after
        .filter(crd -> Conditions.isTrue(crd, "Established"))
        .ifPresent(crd -> established.put(crd.name(), servedVersions(crd)));
    if (after.isEmpty()) {
      before.map(CustomResourceDefinition::name).ifPresent(convertedByWebhook::remove);
    }
    after
        .filter(crd -> crd.spec().conversion().strategy().equals("Webhook"))
        .map(CustomResourceDefinition::name)
        .ifPresent(convertedByWebhook::add);
  }

  /// Returns how long to gather changes of CRDs. A check reads all kinds, so one for each change
  /// would make the installation of many CRDs quadratic.
  synchronized Duration batchPeriod() {
    return established.size() < FEW_CRDS
        ? Duration.ZERO
        : Duration.ofMillis(Math.min(established.size(), MAX_BATCH_MILLIS));
  }

  synchronized boolean hasUsedConversionWebhook(Kind kind) {
    return convertedByWebhook.contains(kind.resource().qualifiedResource());
  }

  /// Whether the CRD of a kind stays, but serves no version. Its objects then stay too.
  static boolean isDefinedButUnserved(Kind kind, ObjectReader objects) throws SpiException {
    return new TypedReader(objects)
        .get(CustomResourceDefinition.TYPE, "", kind.resource().qualifiedResource())
        .filter(crd -> !crd.isBeingDeleted())
        .filter(crd -> servedVersions(crd).isEmpty())
        .isPresent();
  }

  private static List<String> servedVersions(CustomResourceDefinition crd) {
    return crd.spec().versions().stream()
        .filter(CustomResourceDefinitionVersion::served)
        .map(CustomResourceDefinitionVersion::name)
        .toList();
  }

  synchronized boolean areServed() {
    Map<String, String> served = new HashMap<>();
    for (ApiResource resource : resources.get()) {
      if (!Kind.isDormant(resource)) {
        served.put(resource.address().qualifiedResource(), resource.address().version());
      }
    }
    boolean areServed = true;
    for (Map.Entry<String, List<String>> crd : established.entrySet()) {
      List<String> definedVersions = crd.getValue();
      String version = served.get(crd.getKey());
      // A CRD can have no served version.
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
