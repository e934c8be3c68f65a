package io.binnacle.controllers.scheduler.configuration;

import io.binnacle.spi.value.Value;
import java.time.Duration;
import java.util.List;

/// Validates a well-typed `KubeSchedulerConfiguration` as kube-scheduler does, and notes the fields
/// that have no effect here.
record ConfigurationRules(SchedulerExtensionServices services, ValidationResults findings) {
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

  void check(ConfigField file) {
    for (String name : PROCESS_SETTINGS) {
      findings.ignored(file.child(name), "the scheduler runs inside the server");
    }
    findings.requireAtLeast(file.child("parallelism"), 1);
    findings.requireAtLeast(file.child("clientConnection").child("burst"), 0);
    findings.requireRange(file.child(PERCENTAGE), 0, 100);
    checkLeaderElection(file.child("leaderElection"));
    checkBackoff(file.child("podInitialBackoffSeconds"), file.child("podMaxBackoffSeconds"));
    checkProfiles(file.child("profiles").items());
    new ExtenderRules(services.clients(), findings).check(file.child("extenders"));
  }

  private void checkLeaderElection(ConfigField election) {
    if (election.child("leaderElect").value().equals(Value.of(false))) {
      return;
    }
    for (String name : List.of("leaseDuration", "renewDeadline", "retryPeriod")) {
      if (election.child(name).duration().filter(Duration::isNegative).isPresent()) {
        findings.invalid(election.child(name), "must be greater than zero");
      }
    }
    Duration lease = durationOr(election.child("leaseDuration"), Duration.ofSeconds(15));
    Duration renewal = durationOr(election.child("renewDeadline"), Duration.ofSeconds(10));
    if (lease.compareTo(renewal) <= 0) {
      findings.error(election.child("leaseDuration"), "must be greater than renewDeadline");
    }
    if (!election.child("resourceLock").text().isEmpty()) {
      findings.requireOneOf(election.child("resourceLock"), List.of("leases"));
    }
  }

  private static Duration durationOr(ConfigField field, Duration unset) {
    return field.duration().filter(duration -> !duration.isZero()).orElse(unset);
  }

  private void checkBackoff(ConfigField initial, ConfigField max) {
    findings.requireAtLeast(initial, 1);
    if (max.integerOr(10) < initial.integerOr(1)) {
      findings.error(
          max.isSet() ? max : initial,
          "podMaxBackoffSeconds must be greater than or equal to podInitialBackoffSeconds");
    }
  }

  private void checkProfiles(List<ConfigField> profiles) {
    findings.requireUnique(profiles, profile -> profile.child("schedulerName").text());
    for (ConfigField profile : profiles) {
      ConfigField name = profile.child("schedulerName");
      if (name.text().isEmpty() && (name.isSet() || profiles.size() > 1)) {
        findings.error(name, "Required value");
      }
      findings.requireRange(profile.child(PERCENTAGE), 0, 100);
      ConfigField plugins = profile.child("plugins");
      PluginRules rules =
          new PluginRules(
              plugins, new OutOfTreePluginRules(services.plugins(), profile, findings), findings);
      rules.check();
      if (!queueSort(profile).equals(queueSort(profiles.getFirst()))) {
        findings.error(plugins.child("queueSort"), "must be the same for all profiles");
      }
      List<ConfigField> configured = profile.child("pluginConfig").items();
      findings.requireUnique(configured, plugin -> plugin.child("name").text());
      configured.forEach(rules::checkConfig);
    }
  }

  private static PluginSet queueSort(ConfigField profile) {
    return PluginRules.setOf(profile.child("plugins"), "queueSort");
  }
}
