package io.binnacle.compatibility.differential;

import com.google.gson.JsonElement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// The steps that are not generated, because an entry of `docs/reference/differences.md` changes
/// most of their effects. A [KnownDifference] would have to excuse everything about them.
final class ExcludedSteps {
  private static final String ONLY_CPU_UTILIZATION =
      """
      \\[\\{"type":"Resource","resource":\\{"name":"cpu",\
      "target":\\{"type":"Utilization","averageUtilization":\\d+}}}]\
      """;

  private ExcludedSteps() {}

  /// @param object the object before the step, in the version of the sequence
  static boolean contain(Step step, JsonElement object) {
    String text = step.toString();
    return text.matches("DELETE \\S*/customresourcedefinitions\\?.*")
        || text.matches("PATCH \\S*/widgets/\\S*/scale\\S* application/apply.*")
        || text.matches(".*/daemonsets.* mutated: .*\"annotations\".*")
        || text.matches(".*/customresourcedefinitions.* mutated: .*\"versions\".*")
        || text.matches(".*/validatingadmissionpolicies.*observedGeneration.*")
        || text.matches(
            ".*/resourceslices.*\\b(nodeAllocatableResourceMappings|bools|ints|strings|versions)\\b.*")
        || convertsHpaWithLoss(step, object)
        || hasItemsWithoutUniqueKeys(step, object)
        || checksRemovalOfLastFinalizer(step, object);
  }

  private static boolean convertsHpaWithLoss(Step step, JsonElement object) {
    return step.path().startsWith("/apis/autoscaling/v1/")
        && (!step.mutations().isEmpty()
            || step.toString().contains("currentCPUUtilizationPercentage")
            || !Json.items(object, "status", "currentMetrics").isEmpty()
            || !Json.at(object, "spec", "metrics")
                .toString()
                .matches("null|" + ONLY_CPU_UTILIZATION)
            || Json.at(object, "metadata", "annotations").toString().contains("metrics\":"));
  }

  /// Validation allows these in built-in kinds, but kube-apiserver's field manager does not.
  private static boolean hasItemsWithoutUniqueKeys(Step step, JsonElement object) {
    List<String> keys = new ArrayList<>(Json.texts(object, "metadata", "finalizers"));
    Json.items(object, "metadata", "ownerReferences")
        .forEach(owner -> keys.add(Json.text(owner, "uid")));
    boolean hasOtherVersions = step.path().matches(".*/(horizontalpodautoscalers|events)\\b.*");
    return (hasOtherVersions && Set.copyOf(keys).size() < keys.size())
        || Json.items(object, "secrets").stream()
            .anyMatch(secret -> Json.text(secret, "name").isEmpty());
  }

  private static boolean checksRemovalOfLastFinalizer(Step step, JsonElement object) {
    List<String> finalizers = Json.texts(object, "metadata", "finalizers");
    return step.toString().matches("(DELETE|POST \\S*/eviction).*(dryRun|\"resourceVersion\").*")
        && !finalizers.isEmpty()
        && Set.of("orphan", "foregroundDeletion").containsAll(finalizers);
  }
}
