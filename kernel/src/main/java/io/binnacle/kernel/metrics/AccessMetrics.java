package io.binnacle.kernel.metrics;

import io.prometheus.metrics.core.metrics.Counter;
import java.time.Duration;
import java.util.Set;

/// The metrics of authentication, impersonation and authorization, with kube-apiserver's names and
/// labels. Thread-safe.
public final class AccessMetrics {
  /// The users whose names kube-apiserver shows.
  private static final Set<String> SHOWN_USERS =
      Set.of(
          "admin", "client", "kube_proxy", "kubelet", "system:serviceaccount:kube-system:default");

  private final UnsuffixedCounter users =
      new UnsuffixedCounter(
          "authenticated_user_requests",
          "Counter of authenticated requests broken out by username.",
          "username");
  private final UnsuffixedCounter authentications =
      new UnsuffixedCounter(
          "authentication_attempts", "Counter of authenticated attempts.", "result");
  private final Histogram authenticationDuration;
  private final Counter authorizations;
  private final Histogram authorizationDuration;
  private final Counter impersonations;
  private final Histogram impersonationDuration;
  private final Counter impersonationChecks;
  private final Histogram impersonationCheckDuration;

  AccessMetrics(MetricRegistry registry) {
    authenticationDuration =
        histogram(
            registry,
            "authentication_duration_seconds",
            "Authentication duration in seconds broken out by result.",
            "result");
    authorizations =
        registry.counter(
            "authorization_attempts_total",
            "Counter of authorization attempts broken down by result. It can be either 'allowed',"
                + " 'denied', 'no-opinion' or 'error'.",
            "result");
    authorizationDuration =
        histogram(
            registry,
            "authorization_duration_seconds",
            "Authorization duration in seconds broken out by result.",
            "result");
    impersonations =
        registry.counter(
            "apiserver_impersonation_attempts_total",
            "Total number of impersonation attempts split by mode and decision.",
            "mode",
            "decision");
    impersonationDuration =
        histogram(
            registry,
            "apiserver_impersonation_attempts_duration_seconds",
            "Latency of impersonation attempts in seconds split by mode and decision.",
            "mode",
            "decision");
    impersonationChecks =
        registry.counter(
            "apiserver_impersonation_authorization_attempts_total",
            "Total number of authorization checks made by the impersonation handler split by mode"
                + " and decision.",
            "mode",
            "decision");
    impersonationCheckDuration =
        histogram(
            registry,
            "apiserver_impersonation_authorization_attempts_duration_seconds",
            "Latency of authorization checks made by the impersonation handler in seconds split by"
                + " mode and decision.",
            "mode",
            "decision");
  }

  private static Histogram histogram(
      MetricRegistry registry, String name, String help, String... labels) {
    return registry.histogram(name, help, MetricRegistry.doublingBuckets(0.001, 15), labels);
  }

  /// Records that a request was authenticated.
  public void recordAuthenticated(String user, Duration duration) {
    users.increment(shownUser(user));
    recordAuthentication("success", duration);
  }

  /// Records that a request was not authenticated.
  ///
  /// @param hasCredentials whether it had credentials, which are not valid
  public void recordNotAuthenticated(boolean hasCredentials, Duration duration) {
    recordAuthentication(hasCredentials ? "error" : "failure", duration);
  }

  private void recordAuthentication(String result, Duration duration) {
    authentications.increment(result);
    authenticationDuration.labelValues(result).observe(seconds(duration));
  }

  private static String shownUser(String name) {
    if (SHOWN_USERS.contains(name)) {
      return name;
    }
    return name.indexOf('@') >= 0 ? "email_id" : "other";
  }

  /// @param result `allowed`, `denied`, `no-opinion` or `error`
  public void recordAuthorization(String result, Duration duration) {
    authorizations.labelValues(result).inc();
    authorizationDuration.labelValues(result).observe(seconds(duration));
  }

  /// Records a request that impersonates a user.
  ///
  /// @param mode the mode that allowed it; empty if none did
  public void recordImpersonation(String mode, boolean isAllowed, Duration duration) {
    String decision = decision(isAllowed);
    impersonations.labelValues(mode, decision).inc();
    impersonationDuration.labelValues(mode, decision).observe(seconds(duration));
  }

  /// Records that a permission was checked for an impersonation.
  public void recordImpersonationCheck(String mode, boolean isAllowed, Duration duration) {
    String decision = decision(isAllowed);
    impersonationChecks.labelValues(mode, decision).inc();
    impersonationCheckDuration.labelValues(mode, decision).observe(seconds(duration));
  }

  private static String decision(boolean isAllowed) {
    return isAllowed ? "allowed" : "denied";
  }

  private static double seconds(Duration duration) {
    return duration.toNanos() / 1e9;
  }

  /// Returns the counters that are not in the registry, in Prometheus' text format.
  String scrapeCounters() {
    return users.scrape() + authentications.scrape();
  }
}
