package io.binnacle.controllers.job;

import io.binnacle.views.batch.v1.Job;
import io.binnacle.views.core.v1.Pod;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// What the controller would create for a Job, for checks without a cluster.
public record JobPreview(Job job) {
  /// Returns a pod of the Job; if it is indexed, those of the first and the last index.
  public List<Pod> pods() {
    JobState state = new JobState(job, List.of());
    JobPodTemplate template = new JobPodTemplate(state, new RetriedIndexes(Map.of()));
    return state.isIndexed()
        ? Stream.of(0, Math.max(0, job.spec().completions().orElse(1) - 1))
            .distinct()
            .map(index -> template.podOf(Optional.of(index)))
            .toList()
        : List.of(template.podOf(Optional.empty()));
  }
}
