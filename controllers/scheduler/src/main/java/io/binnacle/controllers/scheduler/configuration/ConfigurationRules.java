package io.binnacle.controllers.scheduler.configuration;

import static io.binnacle.controllers.scheduler.configuration.FieldChecks.duration;
import static io.binnacle.controllers.scheduler.configuration.FieldChecks.requireAtLeast;
import static io.binnacle.controllers.scheduler.configuration.FieldChecks.requireRange;
import static io.binnacle.controllers.scheduler.configuration.FieldChecks.requireUnique;

import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.spi.value.Value;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Validates a well-typed `KubeSchedulerConfiguration` as kube-scheduler does, and notes the fields
/// that have no effect here.
record ConfigurationRules(SchedulerExtensionServices services, IgnoredFields ignored) {
  private static final String PERCENTAGE = "percentageOfNodesToScore";

  /// The settings of kube-scheduler's process.
  private static final List<String> PROCESS_SETTINGS =
      List.of(
          "clientConnection",
          "leaderElection",
          "parallelism",
          "enableProfiling",
          "enableContentionProfiling",
          "delayCacheUntilActive");

  void check(ValidatedField file) {
    for (String name : PROCESS_SETTINGS) {
      ignored.add(file.field(name), "the scheduler runs inside the server");
    }
    requireAtLeast(file.field("parallelism"), 1);
    requireAtLeast(file.field("clientConnection", "burst"), 0);
    requireRange(file.field(PERCENTAGE), 0, 100);
    checkLeaderElection(file.field("leaderElection"));
    checkBackoff(file.field("podInitialBackoffSeconds"), file.field("podMaxBackoffSeconds"));
    checkProfiles(file.field("profiles").items());
    new ExtenderRules(services.clients()).check(file.field("extenders"));
  }

  private void checkLeaderElection(ValidatedField election) {
    if (election.field("leaderElect").value().equals(Optional.of(Value.of(false)))) {
      return;
    }
    for (String name : List.of("leaseDuration", "renewDeadline", "retryPeriod")) {
      if (duration(election.field(name)).filter(Duration::isNegative).isPresent()) {
        election.field(name).reportInvalid("must be greater than zero");
      }
    }
    Duration lease = durationOr(election.field("leaseDuration"), Duration.ofSeconds(15));
    Duration renewal = durationOr(election.field("renewDeadline"), Duration.ofSeconds(10));
    if (lease.compareTo(renewal) <= 0) {
      election.field("leaseDuration").report("must be greater than renewDeadline");
    }
    if (!election.field("resourceLock").text().isEmpty()) {
      election.field("resourceLock").requireOneOfStrings(List.of("leases"));
    }
  }

  private static Duration durationOr(ValidatedField field, Duration unset) {
    return duration(field).filter(duration -> !duration.isZero()).orElse(unset);
  }

  private void checkBackoff(ValidatedField initial, ValidatedField max) {
    requireAtLeast(initial, 1);
    if (max.integer().orElse(10) < initial.integer().orElse(1)) {
      (max.isPresent() ? max : initial)
          .report("podMaxBackoffSeconds must be greater than or equal to podInitialBackoffSeconds");
    }
  }

  private void checkProfiles(List<ValidatedField> profiles) {
    requireUnique(profiles, profile -> profile.field("schedulerName").text());
    for (ValidatedField profile : profiles) {
      ValidatedField name = profile.field("schedulerName");
      if (name.text().isEmpty() && (name.isPresent() || profiles.size() > 1)) {
        name.reportRequired();
      }
      requireRange(profile.field(PERCENTAGE), 0, 100);
      ValidatedField plugins = profile.field("plugins");
      UpstreamPlugins upstream = new UpstreamPlugins(profile.features().version());
      PluginRules rules =
          new PluginRules(
              plugins,
              upstream,
              new OutOfTreePluginRules(services.plugins(), upstream, profile),
              ignored);
      rules.check();
      if (!queueSort(profile).equals(queueSort(profiles.getFirst()))) {
        plugins.field("queueSort").report("must be the same for all profiles");
      }
      List<ValidatedField> configured = profile.field("pluginConfig").items();
      requireUnique(configured, plugin -> plugin.field("name").text());
      configured.forEach(rules::checkConfig);
    }
  }

  private static PluginSet queueSort(ValidatedField profile) {
    return PluginRules.setOf(profile.field("plugins"), "queueSort");
  }
}
