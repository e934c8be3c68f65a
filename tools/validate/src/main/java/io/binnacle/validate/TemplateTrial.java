package io.binnacle.validate;

import io.binnacle.manifests.ManifestClient;
import io.binnacle.manifests.ManifestLoader;
import io.binnacle.manifests.ManifestObject;
import io.binnacle.manifests.ManifestProblem;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;

/// Tries what the controllers would create for workloads that a server has, and stores nothing.
/// Confined to one thread.
public final class TemplateTrial {
  private final ManifestLoader.Target target;
  private final ManifestClient client;

  public TemplateTrial(ManifestLoader.Target target) {
    this.target = target;
    this.client = new ManifestClient(target.objects(), target.pipeline());
  }

  /// Returns why the server would reject the workload's next Pods, or other dependents.
  public List<String> rejections(ObjectValue workload) throws ApiFailure {
    ProblemCollector problems = new ProblemCollector();
    ControllerRequests requests = new ControllerRequests(() -> target, Optional.empty(), problems);
    ManifestObject source = ManifestObject.from("the cluster", workload);
    new DependentObjects(
            requests, client, target.catalog().get(), source, workload, Optional.empty())
        .check();
    // The server has all objects of its cluster, so a missing one is no reason for doubt.
    return problems.problems().stream()
        .filter(problem -> problem.severity() != ManifestProblem.Severity.WARNING)
        .map(ManifestProblem::message)
        .toList();
  }
}
