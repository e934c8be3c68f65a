package io.binnacle.flowcontrol;

import java.util.List;
import java.util.stream.Stream;

/// Divides seats among priority levels in proportion to what each could use, within the limits of
/// each.
final class SeatAllocation {
  /// Stands for no demand at all, so that idle levels too get seats in proportion.
  private static final double SMALLEST_TARGET = 0.001;

  private SeatAllocation() {}

  /// What a level can use.
  ///
  /// @param target the seats that it could use
  /// @param lower the seats that it gets in any case
  /// @param upper the most that it may get
  record Claimant(double target, double lower, double upper) {
    Claimant {
      target = Math.max(target, SMALLEST_TARGET);
    }

    /// Returns the seats of the level when each gets this fraction of its target.
    double seatsAt(double fraction) {
      return Math.clamp(fraction * target, lower, upper);
    }
  }

  /// Returns the fraction of its target that every level gets whose limits allow it, so that all
  /// seats are given out.
  static double fairFraction(List<Claimant> claimants, double seats) {
    // Between two of these fractions, the sum of all seats grows at a constant rate.
    double[] turningPoints =
        claimants.stream()
            .flatMap(
                level -> Stream.of(level.lower() / level.target(), level.upper() / level.target()))
            .mapToDouble(Double::doubleValue)
            .sorted()
            .toArray();
    double fraction = 0;
    double given = sum(claimants, 0);
    for (double next : turningPoints) {
      double atNext = sum(claimants, next);
      if (atNext >= seats) {
        return atNext > given
            ? fraction + (next - fraction) * Math.max(0, seats - given) / (atNext - given)
            : next;
      }
      fraction = next;
      given = atNext;
    }
    return fraction;
  }

  private static double sum(List<Claimant> claimants, double fraction) {
    return claimants.stream().mapToDouble(level -> level.seatsAt(fraction)).sum();
  }
}
