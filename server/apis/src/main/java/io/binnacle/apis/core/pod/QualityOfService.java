package io.binnacle.apis.core.pod;

import java.util.ArrayList;
import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.kinds.pod.PodResources;
import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.model.Quantity;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.math.BigDecimal;
import java.util.List;
import java.util.stream.Stream;

/// Computes the QoS class of a pod: Guaranteed when the CPU and memory limits of every container
/// equal its requests, BestEffort when no container has limits or requests, Burstable otherwise.
public final class QualityOfService {
  private QualityOfService() {}

  /// The QoS class of a pod.
  public static String of(ObjectValue pod, KubernetesFeatures features) {
    boolean usesPodLevel =
        FeatureGate.POD_LEVEL_RESOURCES_FIX_KUBELET_QOS_CLASS.isEnabledIn(features)
            ? PodResources.forQuota(pod).hasPodLevelResources()
            : pod.at("spec", "resources").isPresent();
    List<ObjectValue> consumers =
        usesPodLevel
            ? pod.object("spec").stream().toList()
            : Stream.of("containers", "initContainers")
                .flatMap(field -> pod.objects("spec", field).stream())
                .toList();
    // This differs from comparing totals only for invalid amounts, in the errors of a resize.
    if (VersionChange.QOS_CLASS_BY_CONTAINER.isIn(features)
        && consumers.stream().anyMatch(QualityOfService::hasUnequalAmounts)) {
      return "Burstable";
    }
    String byCpu = classFor("cpu", consumers);
    return byCpu.equals(classFor("memory", consumers)) ? byCpu : "Burstable";
  }

  private static boolean hasUnequalAmounts(ObjectValue consumer) {
    ResourceList requests = ResourceList.at(consumer, "resources", "requests");
    ResourceList limits = ResourceList.at(consumer, "resources", "limits");
    return Stream.of("cpu", "memory")
        .anyMatch(
            name ->
                requests.quantity(name).amount().compareTo(limits.quantity(name).amount()) != 0);
  }

  /// Returns the class that the pod would have if only one resource counted. No request may exceed
  /// its limit, so the totals are equal only if each request equals its limit.
  private static String classFor(String resource, List<ObjectValue> consumers) {
    List<BigDecimal> requests = positiveAmounts(consumers, "requests", resource);
    List<BigDecimal> limits = positiveAmounts(consumers, "limits", resource);
    if (requests.isEmpty() && limits.isEmpty()) {
      return "BestEffort";
    }
    return limits.size() == consumers.size() && total(limits).compareTo(total(requests)) == 0
        ? "Guaranteed"
        : "Burstable";
  }

  private static List<BigDecimal> positiveAmounts(
      List<ObjectValue> consumers, String field, String resource) {
    List<BigDecimal> amounts = new ArrayList<>();
    for (ObjectValue consumer : consumers) {
      consumer
          .at("resources", field, resource)
          .map(QualityOfService::amount)
          .filter(amount -> amount.signum() > 0)
          .ifPresent(amounts::add);
    }
    return amounts;
  }

  private static BigDecimal total(List<BigDecimal> amounts) {
    return amounts.stream().reduce(BigDecimal::add).orElse(BigDecimal.ZERO);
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
