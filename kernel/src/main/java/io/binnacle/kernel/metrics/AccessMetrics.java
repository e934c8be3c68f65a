package io.binnacle.kernel.metrics;

import static io.binnacle.kernel.metrics.MetricTable.KERNEL;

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
      new UnsuffixedCounter(KERNEL.get("authenticated_user_requests"));
  private final UnsuffixedCounter authentications =
      new UnsuffixedCounter(KERNEL.get("authentication_attempts"));
  private final Histogram authenticationDuration;
  private final Counter authorizations;
  private final Histogram authorizationDuration;
  private final Counter impersonations;
  private final Histogram impersonationDuration;
  private final Counter impersonationChecks;
  private final Histogram impersonationCheckDuration;

  AccessMetrics(MetricRegistry registry) {
    authenticationDuration = registry.histogram(KERNEL.get("authentication_duration_seconds"));
    authorizations = registry.counter(KERNEL.get("authorization_attempts_total"));
    authorizationDuration = registry.histogram(KERNEL.get("authorization_duration_seconds"));
    impersonations = registry.counter(KERNEL.get("apiserver_impersonation_attempts_total"));
    impersonationDuration =
        registry.histogram(KERNEL.get("apiserver_impersonation_attempts_duration_seconds"));
    impersonationChecks =
        registry.counter(KERNEL.get("apiserver_impersonation_authorization_attempts_total"));
    impersonationCheckDuration =
        registry.histogram(
            KERNEL.get("apiserver_impersonation_authorization_attempts_duration_seconds"));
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
    authenticationDuration.labelValues(result).observe(duration);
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
    authorizationDuration.labelValues(result).observe(duration);
  }

  /// Records a request that impersonates a user.
  ///
  /// @param mode the mode that allowed it; empty if none did
  public void recordImpersonation(String mode, boolean isAllowed, Duration duration) {
    String decision = decision(isAllowed);
    impersonations.labelValues(mode, decision).inc();
    impersonationDuration.labelValues(mode, decision).observe(duration);
  }

  /// Records that a permission was checked for an impersonation.
  public void recordImpersonationCheck(String mode, boolean isAllowed, Duration duration) {
    String decision = decision(isAllowed);
    impersonationChecks.labelValues(mode, decision).inc();
    impersonationCheckDuration.labelValues(mode, decision).observe(duration);
  }

  private static String decision(boolean isAllowed) {
    return isAllowed ? "allowed" : "denied";
  }

  /// Returns the counters that are not in the registry, in Prometheus' text format.
  String scrapeCounters() {
    return users.scrape() + authentications.scrape();
  }
}
