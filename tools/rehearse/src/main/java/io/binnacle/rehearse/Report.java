package io.binnacle.rehearse;

import io.binnacle.apimachinery.features.KubernetesRelease;
import java.util.List;

/// The result of a rehearsal. It has no value of a Secret.
///
/// @param objects how many the source has
/// @param existingProblems how many the copy had before the change
/// @param findings the worst first
public record Report(
    int objects,
    KubernetesRelease release,
    int existingProblems,
    List<Finding> findings,
    List<Unknown> unknown) {

  public enum Verdict {
    HARMLESS,
    HARMFUL,
    UNKNOWN
  }

  public Verdict verdict() {
    if (findings.stream().anyMatch(Finding::isHarmful)) {
      return Verdict.HARMFUL;
    }
    return unknown.isEmpty() ? Verdict.HARMLESS : Verdict.UNKNOWN;
  }
}
