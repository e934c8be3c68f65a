package io.binnacle.flowcontrol;

import io.binnacle.flowcontrol.PriorityLevel.Limits;
import io.binnacle.flowcontrol.SeatAllocation.Claimant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongSupplier;

/// All priority levels, and the division of the server's seats among them. Any thread may read
/// them; one at a time changes them.
final class PriorityLevels {
  private final int total;
  private final LongSupplier nanoTime;
  private final DelayedExecutor delayedExecutor;
  private final FlowControlMetrics metrics;
  private final Map<String, PriorityLevel> levels = new ConcurrentSkipListMap<>();
  private volatile double fairFraction;

  /// @param total the seats of the server
  PriorityLevels(
      int total,
      LongSupplier nanoTime,
      DelayedExecutor delayedExecutor,
      FlowControlMetrics metrics) {
    this.metrics = metrics;
    this.total = total;
    this.nanoTime = nanoTime;
    this.delayedExecutor = delayedExecutor;
  }

  /// The levels, in order of their names.
  Collection<PriorityLevel> all() {
    return levels.values();
  }

  Optional<PriorityLevel> find(String name) {
    return Optional.ofNullable(levels.get(name));
  }

  /// The fraction of its demand that each level got at the latest adjustment.
  double fairFraction() {
    return fairFraction;
  }

  /// Puts levels into force. Others stay until their requests have ended, and keep their shares.
  void configure(List<PriorityLevelSpec> specs) {
    levels.values().forEach(PriorityLevel::retire);
    for (PriorityLevelSpec spec : specs) {
      levels
          .computeIfAbsent(
              spec.name(),
              name -> new PriorityLevel(spec, nanoTime, delayedExecutor, metrics.levelMeter(name)))
          .configure(spec);
    }
    metrics.setWaitingLimit(specs.stream().mapToLong(PriorityLevelSpec::waitingLimit).sum());
    adjust();
  }

  /// Lends seats that levels do not use to those that need more.
  void adjust() {
    levels.values().removeIf(level -> level.isRetiring() && level.seats().isIdle());
    long shares = levels.values().stream().mapToLong(level -> level.spec().shares()).sum();
    for (PriorityLevel level : levels.values()) {
      level.setLimits(Limits.of(level.spec(), total, shares));
      level.updateDemand();
    }
    int available = levels.values().stream().mapToInt(level -> level.limits().nominal()).sum();
    List<PriorityLevel> limited =
        levels.values().stream().filter(level -> !level.spec().exempt()).toList();
    int left = available;
    for (PriorityLevel level : levels.values()) {
      if (level.spec().exempt()) {
        // Exempt requests take what they need, and so reduce what the others have.
        level.setSeats(level.required());
        left -= level.required();
      }
    }
    distribute(limited, available, left);
  }

  /// @param available the seats of all levels
  /// @param left what exempt levels leave of them
  private void distribute(List<PriorityLevel> limited, int available, int left) {
    int lower = limited.stream().mapToInt(level -> level.limits().lower()).sum();
    int required = limited.stream().mapToInt(PriorityLevel::required).sum();
    if (left <= required) {
      // Not even what is required can be given: the levels share what is above their lower limits.
      double part = left <= lower ? 0 : (double) (left - lower) / (required - lower);
      fairFraction = 0;
      for (PriorityLevel level : limited) {
        int least = level.limits().lower();
        level.setSeats(least + (int) Math.round((level.required() - least) * part));
      }
      return;
    }
    List<Claimant> claimants = limited.stream().map(PriorityLevel::claimant).toList();
    fairFraction = SeatAllocation.fairFraction(claimants, available);
    for (int i = 0; i < claimants.size(); i++) {
      limited.get(i).setSeats((int) Math.round(claimants.get(i).seatsAt(fairFraction)));
    }
  }
}
