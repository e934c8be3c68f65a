package io.binnacle.apis.core.pod;

import io.binnacle.spi.model.Quantity;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Computes the QoS class of a pod: Guaranteed when the CPU and memory limits of every container
/// equal its requests, BestEffort when no container has limits or requests, Burstable otherwise
/// (`pkg/apis/core/helper/qos`).
public final class QualityOfService {
  private static final List<String> COUNTED_RESOURCES = List.of("cpu", "memory");

  private QualityOfService() {}

  /// The QoS class of a pod.
  public static String of(ObjectValue pod) {
    List<Value> resourceOwners = new ArrayList<>();
    if (pod.at("spec", "resources").isPresent()) {
      pod.object("spec").ifPresent(resourceOwners::add);
    } else {
      resourceOwners.addAll(pod.items("spec", "containers"));
      resourceOwners.addAll(pod.items("spec", "initContainers"));
    }
    Map<String, BigDecimal> requests = new HashMap<>();
    Map<String, BigDecimal> limits = new HashMap<>();
    boolean allLimited = true;
    for (Value resourceOwner : resourceOwners) {
      if (resourceOwner instanceof ObjectValue container) {
        add(container, "requests", requests);
        allLimited &= add(container, "limits", limits).containsAll(COUNTED_RESOURCES);
      }
    }
    if (requests.isEmpty() && limits.isEmpty()) {
      return "BestEffort";
    }
    boolean guaranteed = allLimited && requests.size() == limits.size();
    for (Map.Entry<String, BigDecimal> request : requests.entrySet()) {
      BigDecimal limit = limits.get(request.getKey());
      guaranteed &= limit != null && limit.compareTo(request.getValue()) == 0;
    }
    return guaranteed ? "Guaranteed" : "Burstable";
  }

  /// Adds the amounts above zero to `sums` and returns the resources with such an amount.
  private static Set<String> add(ObjectValue container, String kind, Map<String, BigDecimal> sums) {
    Set<String> found = new HashSet<>();
    for (String resource : COUNTED_RESOURCES) {
      container
          .at("resources", kind, resource)
          .map(QualityOfService::amount)
          .filter(a -> a.signum() > 0)
          .ifPresent(
              a -> {
                found.add(resource);
                sums.merge(resource, a, BigDecimal::add);
              });
    }
    return found;
  }

  /// Returns the amount of a quantity; zero for an invalid one, which validation refuses elsewhere.
  private static BigDecimal amount(Value value) {
    return switch (value) {
      case TextValue text ->
          Quantity.parse(text.text()).map(Quantity::amount).orElse(BigDecimal.ZERO);
      case NumberValue number -> BigDecimal.valueOf(number.asDouble());
      default -> BigDecimal.ZERO;
    };
  }
}
