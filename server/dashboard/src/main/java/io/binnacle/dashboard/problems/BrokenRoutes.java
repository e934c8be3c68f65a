package io.binnacle.dashboard.problems;

import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.dashboard.health.Health;
import io.binnacle.dashboard.health.Symptom;
import io.binnacle.dashboard.objects.KindFacts;
import io.binnacle.dashboard.objects.ObjectSummary;
import java.util.Optional;

/// Finds the Services and Ingresses that send traffic to something that does not exist. Their own
/// status never shows that.
final class BrokenRoutes {
  private final Inventory inventory;
  private final SelectedPods selectedPods;

  BrokenRoutes(Inventory inventory) {
    this.inventory = inventory;
    this.selectedPods = new SelectedPods(inventory);
  }

  /// Whether [#of] can return anything for this object.
  static boolean isPossible(ObjectSummary object) {
    return object.facts() instanceof KindFacts.Ingress
        || (object.facts() instanceof KindFacts.Service service && !service.selector().isEmpty());
  }

  Optional<Symptom> of(ObjectSummary object) {
    return switch (object.facts()) {
      case KindFacts.Service service -> ofService(object, service);
      case KindFacts.Ingress ingress when inventory.mayList(Inventory.SERVICES) ->
          ingress.backends().stream()
              .flatMap(backend -> ofBackend(object, backend).stream())
              .findFirst();
      default -> Optional.empty();
    };
  }

  private Optional<Symptom> ofService(ObjectSummary object, KindFacts.Service service) {
    if (selectedPods.lacksPods(object)) {
      String labels = LabelSelector.ofLabels(service.selector()).toString();
      return Optional.of(
          selectedPods.hasFinishedPods(object)
              ? symptom(
                  object, "NoRunningPods", "all Pods with the labels " + labels + " have finished")
              : symptom(object, "NoMatchingPods", "no Pod has the labels " + labels));
    }
    return selectedPods
        .missingPort(object)
        .map(
            port ->
                symptom(
                    object,
                    "TargetPortNotFound",
                    "no selected Pod has a %s port named \"%s\""
                        .formatted(port.protocol(), port.name())));
  }

  private Optional<Symptom> ofBackend(ObjectSummary ingress, KindFacts.Ingress.Backend backend) {
    Optional<ObjectSummary> service =
        inventory.findService(ingress.key().namespace(), backend.service());
    String name = "the backend Service \"" + backend.service() + "\"";
    if (service.isEmpty()) {
      return Optional.of(symptom(ingress, "ServiceNotFound", name + " does not exist"));
    }
    return service.get().facts() instanceof KindFacts.Service facts
            && !facts.ports().isEmpty()
            && !facts.ports().contains(backend.port())
        ? Optional.of(
            symptom(ingress, "ServicePortNotFound", name + " has no port " + backend.port()))
        : Optional.empty();
  }

  /// A new object is quiet, since what it refers to may be created after it.
  private static Symptom symptom(ObjectSummary object, String reason, String message) {
    return new Symptom(
        Health.Level.WARNING,
        reason,
        message,
        /* since= */ Optional.empty(),
        Symptom.Role.ASIDE,
        Symptom.endOfStartup(Optional.of(object.created())));
  }
}
