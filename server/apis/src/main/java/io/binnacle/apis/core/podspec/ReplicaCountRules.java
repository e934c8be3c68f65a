package io.binnacle.apis.core.podspec;

import io.binnacle.apimachinery.validation.ValidatedField;

/// Validates the replica counts in the status of workload controllers.
public final class ReplicaCountRules {
  private ReplicaCountRules() {}

  /// Checks that counts are not negative.
  public static void checkNotNegative(ValidatedField status, String... counts) {
    for (String count : counts) {
      status.field(count).requireNotNegative();
    }
  }

  /// Checks the relations of a status's counts: none is greater than `replicas`, and
  /// `availableReplicas` not greater than `readyReplicas`.
  ///
  /// @param currentReplicas the name of the field that counts the replicas which match the current
  ///   template: `updatedReplicas` or `fullyLabeledReplicas`
  public static void checkCounts(ValidatedField status, String currentReplicas) {
    checkAtMost(
        status,
        "replicas",
        "status.replicas",
        currentReplicas,
        "readyReplicas",
        "availableReplicas");
    checkAtMost(status, "readyReplicas", "readyReplicas", "availableReplicas");
  }

  /// Checks that none of the counts is greater than the count in the field `maximum`.
  ///
  /// @param shown the name of `maximum` in error messages
  public static void checkAtMost(
      ValidatedField status, String maximum, String shown, String... counts) {
    long bound = status.field(maximum).integer().orElse(0);
    for (String count : counts) {
      if (status.field(count).integer().orElse(0) > bound) {
        status
            .field(count)
            .reportInvalid(
                "cannot be greater than " + shown,
                Long.toString(status.field(count).integer().orElse(0)));
      }
    }
  }
}
