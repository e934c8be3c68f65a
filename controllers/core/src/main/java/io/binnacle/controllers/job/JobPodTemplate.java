package io.binnacle.controllers.job;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.OwnerReference;
import io.binnacle.controllers.pod.PodTemplate;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Builds the pods of a Job.
final class JobPodTemplate {
  private static final String VARIABLE = "JOB_COMPLETION_INDEX";

  /// The API server adds a random suffix of five characters, and shortens the rest to this length.
  private static final int MAX_PREFIX = 58;

  private final JobState state;
  private final RetriedIndexes retried;
  private final String jobName;
  private final ObjectValue pod;

  JobPodTemplate(JobState state, RetriedIndexes retried) {
    this.state = state;
    this.retried = retried;
    ObjectValue job = state.status().job();
    this.jobName = ObjectMeta.name(job);
    ObjectValue plain =
        PodTemplate.podOf(
            state.spec().value().object("template").orElse(ObjectValue.empty()),
            jobName,
            OwnerReference.controller(JobController.KIND, job));
    this.pod = withFinalizer(state.spec().isIndexed() ? withVariable(plain) : plain);
  }

  private static ObjectValue withFinalizer(ObjectValue pod) {
    if (TrackingFinalizer.isOn(pod)) {
      return pod;
    }
    List<Value> finalizers = new ArrayList<>(pod.items("metadata", "finalizers"));
    finalizers.add(Value.of(TrackingFinalizer.NAME));
    return pod.withAt(new ListValue(finalizers), "metadata", "finalizers");
  }

  /// Adds an environment variable with the index to all containers.
  private static ObjectValue withVariable(ObjectValue pod) {
    ObjectValue changed = pod;
    for (String field : new String[] {"initContainers", "containers"}) {
      List<ObjectValue> containers = pod.objects("spec", field);
      if (!containers.isEmpty()) {
        List<Value> withVariable =
            containers.stream().<Value>map(JobPodTemplate::withVariableInContainer).toList();
        changed = changed.withAt(new ListValue(withVariable), "spec", field);
      }
    }
    return changed;
  }

  private static ObjectValue withVariableInContainer(ObjectValue container) {
    boolean isSet =
        container.objects("env").stream()
            .anyMatch(variable -> variable.hasTextAt(VARIABLE, "name"));
    if (isSet) {
      return container;
    }
    Value fieldPath = Value.of("metadata.labels['" + CompletionIndex.INDEX + "']");
    List<Value> env = new ArrayList<>(container.items("env"));
    env.add(
        ObjectValue.of("name", Value.of(VARIABLE))
            .withAt(fieldPath, "valueFrom", "fieldRef", "fieldPath"));
    return container.with("env", new ListValue(env));
  }

  /// Returns a pod without a name, which the API server generates.
  ObjectValue podOf(Optional<Integer> index) {
    return index.map(this::podWithIndex).orElse(pod);
  }

  private ObjectValue podWithIndex(int index) {
    Value text = Value.of(Integer.toString(index));
    ObjectValue indexed =
        pod.withAt(text, "metadata", "annotations", CompletionIndex.INDEX)
            .withAt(text, "metadata", "labels", CompletionIndex.INDEX)
            .withAt(Value.of(prefix(jobName, index)), "metadata", "generateName")
            .withAt(Value.of(jobName + "-" + index), "spec", "hostname");
    return state.spec().backoffLimitPerIndex().isPresent()
        ? withFailures(indexed, retried.lastFailure(index))
        : indexed;
  }

  /// Returns the beginning of a pod's name, which contains the index even if the Job's name is
  /// long.
  static String prefix(String jobName, int index) {
    String end = "-" + index + "-";
    return jobName.substring(0, Math.min(jobName.length(), MAX_PREFIX - end.length())) + end;
  }

  /// Adds the number of failures of the pods before this one.
  private ObjectValue withFailures(ObjectValue indexed, Optional<ObjectValue> replaced) {
    int failures = replaced.map(CompletionIndex::failures).orElse(0);
    int ignored = replaced.map(CompletionIndex::ignoredFailures).orElse(0);
    if (replaced.isPresent()) {
      if (state.spec().podFailurePolicy().decide(replaced.get()).isCounted()) {
        failures++;
      } else {
        ignored++;
      }
    }
    ObjectValue counted =
        indexed.withAt(
            Value.of(Integer.toString(failures)),
            "metadata",
            "annotations",
            CompletionIndex.FAILURES);
    return ignored == 0
        ? counted
        : counted.withAt(
            Value.of(Integer.toString(ignored)),
            "metadata",
            "annotations",
            CompletionIndex.IGNORED_FAILURES);
  }
}
