package io.binnacle.controllers.job;

import io.binnacle.controllers.common.workload.PodControl;
import io.binnacle.views.core.v1.Container;
import io.binnacle.views.core.v1.EnvVar;
import io.binnacle.views.core.v1.EnvVarSource;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.PodSpec;
import java.util.Optional;

/// Builds the pods of a Job.
final class JobPodTemplate {
  private static final String VARIABLE = "JOB_COMPLETION_INDEX";

  /// The API server adds a random suffix of five characters, and shortens the rest to this length.
  private static final int MAX_PREFIX = 58;

  private final JobState state;
  private final RetriedIndexes retried;

  private final Pod pod;

  JobPodTemplate(JobState state, RetriedIndexes retried) {
    this.state = state;
    this.retried = retried;
    Pod plain =
        PodControl.podOf(state.spec().template(), state.job())
            .withFinalizer(TrackingFinalizer.NAME);
    this.pod = state.isIndexed() ? plain.withSpec(JobPodTemplate::withVariable) : plain;
  }

  /// Adds an environment variable with the index to all containers.
  private static PodSpec withVariable(PodSpec spec) {
    return spec.withInitContainers(spec.initContainers().map(JobPodTemplate::withVariableInEnv))
        .withContainers(spec.containers().map(JobPodTemplate::withVariableInEnv));
  }

  private static Container withVariableInEnv(Container container) {
    if (container.env().anyMatch(variable -> variable.name().equals(VARIABLE))) {
      return container;
    }
    String path = "metadata.labels['" + CompletionIndex.INDEX + "']";
    EnvVarSource label = new EnvVarSource().withFieldRef(field -> field.withFieldPath(path));
    return container.withEnv(
        container.env().plus(new EnvVar().withName(VARIABLE).withValueFrom(label)));
  }

  /// Returns a pod without a name, which the API server generates.
  Pod podOf(Optional<Integer> index) {
    return index.map(this::podWithIndex).orElse(pod);
  }

  private Pod podWithIndex(int index) {
    String jobName = state.job().name();
    Pod indexed =
        pod.withAnnotation(CompletionIndex.INDEX, Integer.toString(index))
            .withLabel(CompletionIndex.INDEX, Integer.toString(index))
            .withMetadata(metadata -> metadata.withGenerateName(prefix(jobName, index)))
            .withSpec(spec -> spec.withHostname(jobName + "-" + index));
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
  private Pod withFailures(Pod indexed, Optional<Pod> replaced) {
    int failures = replaced.map(CompletionIndex::failures).orElse(0);
    int ignored = replaced.map(CompletionIndex::ignoredFailures).orElse(0);
    if (replaced.isPresent()) {
      if (state.failurePolicy().decide(replaced.get()).isCounted()) {
        failures++;
      } else {
        ignored++;
      }
    }
    Pod counted = indexed.withAnnotation(CompletionIndex.FAILURES, Integer.toString(failures));
    return ignored == 0
        ? counted
        : counted.withAnnotation(CompletionIndex.IGNORED_FAILURES, Integer.toString(ignored));
  }
}
