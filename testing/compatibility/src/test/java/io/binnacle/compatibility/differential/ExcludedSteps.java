package io.binnacle.compatibility.differential;

import com.google.gson.JsonElement;
import java.util.List;
import java.util.Set;

/// The steps that are not generated, because an entry of `docs/reference/differences.md` changes
/// most of their effects. A [KnownDifference] would have to excuse everything about them.
final class ExcludedSteps {
  private static final List<String> REQUESTS =
      List.of(
          // kube-apiserver leaves the custom resources behind.
          "DELETE \\S*/customresourcedefinitions\\?.*",
          // kube-apiserver returns 500.
          "PATCH \\S*/widgets/\\S*/scale\\S* application/apply.*",
          // kube-apiserver merges these parts of a webhook's result with the earlier ones.
          "\\S+ /apis/autoscaling/v1/.* mutated: .*",
          ".*/customresourcedefinitions.* mutated: .*\"versions\".*",
          // Binnacle's type check then writes the status, which no webhook can prevent.
          ".*/validatingadmissionpolicies.*observedGeneration.*");

  private ExcludedSteps() {}

  /// @param object the object before the step, in the version of the sequence
  static boolean contain(Step step, JsonElement object) {
    return REQUESTS.stream().anyMatch(step.toString()::matches)
        || checksRemovalOfLastFinalizer(step, object);
  }

  private static boolean checksRemovalOfLastFinalizer(Step step, JsonElement object) {
    List<String> finalizers = Json.texts(object, "metadata", "finalizers");
    return step.toString().matches("(DELETE|POST \\S*/eviction).*(dryRun|\"resourceVersion\").*")
        && !finalizers.isEmpty()
        && Set.of("orphan", "foregroundDeletion").containsAll(finalizers);
  }
}
