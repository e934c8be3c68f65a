package io.binnacle.cluster.doctor;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// What a server tells the others about itself.
///
/// @param request the revision of the last request for reports that the server had seen
/// @param timeMillis by the server's clock, after it saw that request
/// @param findings the problems of this server alone
record ServerReport(
    long request, long timeMillis, SharedSettings settings, List<Finding> findings) {
  ServerReport {
    findings = List.copyOf(findings);
  }

  /// Whether this report can stand for another one, so that the other need not be written.
  boolean covers(ServerReport other) {
    return request >= other.request
        && settings.equals(other.settings)
        && identities().equals(other.identities());
  }

  private Set<Map.Entry<Finding.Identity, Severity>> identities() {
    return findings.stream()
        .map(finding -> Map.entry(finding.identity(), finding.severity()))
        .collect(Collectors.toSet());
  }
}
