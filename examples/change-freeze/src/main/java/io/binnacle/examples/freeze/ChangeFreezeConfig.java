package io.binnacle.examples.freeze;

import io.binnacle.spi.Default;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.List;

/// The section `plugins.change-freeze` of the configuration file.
///
/// @param url the calendar, which gets the question as a query
/// @param timeout how long a request waits for the calendar's whole answer
/// @param failurePolicy what happens to a request without a usable answer
/// @param resources what can be frozen, as `PLURAL.GROUP`; `PLURAL` for the core group
/// @param exemptGroups whose members are never stopped. By default the controllers, so that
///   autoscaling and garbage collection go on during a freeze, and while the calendar is down.
public record ChangeFreezeConfig(
    String url,
    @Default("2s") Duration timeout,
    @Default("fail") FailurePolicy failurePolicy,
    @Default("[deployments.apps, statefulsets.apps, daemonsets.apps]") List<String> resources,
    @Default("[system:serviceaccounts:kube-system]") List<String> exemptGroups) {

  /// As the field `failurePolicy` of a webhook.
  public enum FailurePolicy {
    /// The request fails.
    FAIL,
    /// The request goes on, with a warning.
    IGNORE
  }

  public ChangeFreezeConfig {
    if (!isPlainHttpUrl(url)) {
      throw new IllegalArgumentException(
          "url must be http://HOST/PATH or https://HOST/PATH, without user, query and fragment");
    }
    if (!timeout.isPositive()) {
      throw new IllegalArgumentException("timeout must be longer than 0s");
    }
  }

  private static boolean isPlainHttpUrl(String url) {
    try {
      URI parsed = new URI(url);
      return ("http".equals(parsed.getScheme()) || "https".equals(parsed.getScheme()))
          && parsed.getHost() != null
          && parsed.getUserInfo() == null
          && parsed.getQuery() == null
          && parsed.getFragment() == null;
    } catch (URISyntaxException malformed) {
      return false;
    }
  }
}
