package io.binnacle.dashboard.lists;

import io.binnacle.dashboard.health.Health;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Counts the objects of a list by the level and reason of their health. Confined to one thread.
final class HealthCounts {
  /// For each level. Objects with further reasons are counted only for their level.
  static final int MAX_REASONS = 100;

  private final Map<Health.Level, Counts> byLevel = new EnumMap<>(Health.Level.class);

  record LevelCount(Health.Level level, int count, List<ReasonCount> reasons) {}

  record ReasonCount(String reason, int count) {}

  private static final class Counts {
    private final Map<String, Integer> byReason = new HashMap<>();
    private int all;
  }

  /// An object without a status, such as a ConfigMap, is neither healthy nor unhealthy.
  static boolean hasState(Health health) {
    return health.level() != Health.Level.INFO || !health.reason().isEmpty();
  }

  void add(Health health) {
    if (!hasState(health)) {
      return;
    }
    Counts counts = byLevel.computeIfAbsent(health.level(), _ -> new Counts());
    counts.all++;
    if (counts.byReason.size() < MAX_REASONS || counts.byReason.containsKey(health.reason())) {
      counts.byReason.merge(health.reason(), 1, Integer::sum);
    }
  }

  boolean isEmpty() {
    return byLevel.isEmpty();
  }

  List<LevelCount> toList() {
    return byLevel.entrySet().stream()
        .map(each -> new LevelCount(each.getKey(), each.getValue().all, reasons(each.getValue())))
        .toList();
  }

  private static List<ReasonCount> reasons(Counts counts) {
    return counts.byReason.entrySet().stream()
        .sorted(Map.Entry.comparingByKey())
        .map(reason -> new ReasonCount(reason.getKey(), reason.getValue()))
        .toList();
  }
}
