package io.binnacle.controllers.common.pod;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.kinds.pod.PodResources;
import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.spi.value.ObjectValue;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongBinaryOperator;

/// Amounts of resources that a node has or pods request.
///
/// @param milliCpu thousandths of a CPU
/// @param memory bytes
/// @param ephemeralStorage bytes
/// @param others extended resources and huge pages by their names
public record Resources(
    long milliCpu, long memory, long ephemeralStorage, Map<String, Long> others) {
  public static final Resources NONE = new Resources(0, 0, 0, Map.of());

  public static final String CPU = "cpu";
  public static final String MEMORY = "memory";
  public static final String EPHEMERAL_STORAGE = "ephemeral-storage";
  private static final String PODS = "pods";

  /// More than any node has. Larger amounts count as this one, so that sums do not overflow.
  private static final BigDecimal MAX_AMOUNT = BigDecimal.valueOf(1L << 55);

  public Resources {
    others = HashTables.copyOf(others);
  }

  /// Returns what a pod requests of its node.
  public static Resources requestedBy(ObjectValue pod) {
    return of(PodResources.onNode(pod).requests());
  }

  /// Converts a list of quantities. Ignores the number of pods, which pods do not request.
  public static Resources of(ResourceList list) {
    if (list.isEmpty()) {
      return NONE;
    }
    long milliCpu = 0;
    long memory = 0;
    long ephemeralStorage = 0;
    Map<String, Long> others = new HashMap<>();
    for (String name : list.names()) {
      switch (name) {
        case CPU -> milliCpu = amount(list, name, 3);
        case MEMORY -> memory = amount(list, name, 0);
        case EPHEMERAL_STORAGE -> ephemeralStorage = amount(list, name, 0);
        case PODS -> {}
        default -> others.put(name, amount(list, name, 0));
      }
    }
    return new Resources(milliCpu, memory, ephemeralStorage, others);
  }

  /// Returns a whole number, rounded up.
  ///
  /// @param exponent the power of ten by which the amount is multiplied
  public static long amount(ResourceList list, String name, int exponent) {
    return list.quantity(name)
        .amount()
        .scaleByPowerOfTen(exponent)
        .min(MAX_AMOUNT)
        .setScale(0, RoundingMode.UP)
        .longValue();
  }

  public Resources withOthers(Map<String, Long> replaced) {
    return new Resources(milliCpu, memory, ephemeralStorage, replaced);
  }

  public Resources plus(Resources added) {
    return combine(added, Long::sum);
  }

  public Resources minus(Resources removed) {
    return combine(removed, (amount, other) -> amount - other);
  }

  private Resources combine(Resources other, LongBinaryOperator operator) {
    return new Resources(
        operator.applyAsLong(milliCpu, other.milliCpu),
        operator.applyAsLong(memory, other.memory),
        operator.applyAsLong(ephemeralStorage, other.ephemeralStorage),
        combineOthers(other.others, operator));
  }

  private Map<String, Long> combineOthers(Map<String, Long> more, LongBinaryOperator operator) {
    if (more.isEmpty()) {
      return others;
    }
    Map<String, Long> combined = new HashMap<>(others);
    more.forEach(
        (name, amount) ->
            combined.put(name, operator.applyAsLong(others.getOrDefault(name, 0L), amount)));
    return combined;
  }

  /// Whether a resource is neither CPU, memory nor ephemeral storage, for example an extended one.
  public static boolean isScalar(String name) {
    return !name.equals(CPU) && !name.equals(MEMORY) && !name.equals(EPHEMERAL_STORAGE);
  }

  /// Returns the amount of a resource by its name, CPU in thousandths.
  public long get(String name) {
    return switch (name) {
      case CPU -> milliCpu;
      case MEMORY -> memory;
      case EPHEMERAL_STORAGE -> ephemeralStorage;
      default -> others.getOrDefault(name, 0L);
    };
  }
}
