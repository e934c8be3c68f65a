package io.binnacle.kinds.pod;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.spi.model.Quantity;
import io.binnacle.spi.value.ObjectValue;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The resources that a container on a hollow node, or the node itself, pretends to use. The hollow
/// kubelet and the Metrics API both report these values.
///
/// @param cpu the number of CPU cores
/// @param memory the number of bytes
public record SimulatedUsage(BigDecimal cpu, BigDecimal memory) {
  /// The usage of a node without pods.
  public static final SimulatedUsage IDLE_NODE =
      new SimulatedUsage(new BigDecimal("0.05"), BigDecimal.valueOf(256 << 20));

  private static final BigDecimal TENTH = new BigDecimal("0.1");
  private static final BigDecimal CPU_WITHOUT_REQUEST = new BigDecimal("0.001");
  private static final BigDecimal MEMORY_WITHOUT_REQUEST = BigDecimal.valueOf(10 << 20);

  /// Keeps a quantity such as `1e999999999` from making sums expensive.
  private static final BigDecimal MAX = BigDecimal.valueOf(1L << 50);

  /// Returns the usage of each running container of a pod, by name: the values of the annotations
  /// `binnacle.io/cpu-usage` and `binnacle.io/memory-usage`, or else a tenth of its requests.
  public static Map<String, SimulatedUsage> ofContainers(ObjectValue pod) {
    Map<String, SimulatedUsage> usages = new LinkedHashMap<>();
    for (String type : List.of("container", "initContainer", "ephemeralContainer")) {
      Set<String> running =
          pod.objects("status", type + "Statuses").stream()
              .filter(status -> status.object("state", "running").isPresent())
              .flatMap(status -> status.text("name").stream())
              .collect(HashTables.toSet());
      for (ObjectValue spec : pod.objects("spec", type + "s")) {
        String name = spec.text("name").orElse("");
        if (running.contains(name)) {
          usages.put(name, ofContainer(pod, spec, type.equals("container")));
        }
      }
    }
    return usages;
  }

  /// @param isMain whether it is neither an init container nor an ephemeral one, so that the
  ///   annotations without the suffix `.CONTAINER` apply to it
  public static SimulatedUsage ofContainer(ObjectValue pod, ObjectValue spec, boolean isMain) {
    return new SimulatedUsage(
        amount(pod, spec, isMain, "cpu").orElse(CPU_WITHOUT_REQUEST),
        amount(pod, spec, isMain, "memory").orElse(MEMORY_WITHOUT_REQUEST));
  }

  private static Optional<BigDecimal> amount(
      ObjectValue pod, ObjectValue spec, boolean isMain, String resource) {
    String key = "binnacle.io/" + resource + "-usage";
    Optional<String> annotation =
        pod.text("metadata", "annotations", key + "." + spec.text("name").orElse(""))
            .or(() -> pod.text("metadata", "annotations", key).filter(_ -> isMain));
    return parse(annotation)
        .or(() -> parse(spec.text("resources", "requests", resource)).map(TENTH::multiply));
  }

  private static Optional<BigDecimal> parse(Optional<String> quantity) {
    return quantity
        .flatMap(Quantity::parse)
        .map(Quantity::amount)
        .filter(amount -> amount.signum() >= 0)
        .map(amount -> amount.signum() == 0 ? BigDecimal.ZERO : amount.min(MAX));
  }

  public SimulatedUsage plus(SimulatedUsage other) {
    return new SimulatedUsage(cpu.add(other.cpu), memory.add(other.memory));
  }
}
