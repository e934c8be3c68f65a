package io.binnacle.cluster.doctor;

import io.binnacle.spi.value.ObjectValue;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// What a server tells the others about itself.
///
/// @param request the revision of the last request for reports that the server had seen
/// @param time by the server's clock, after it saw that request
/// @param findings the problems of this server alone
record ServerReport(long request, Instant time, SharedSettings settings, List<Finding> findings) {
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

  ObjectValue toJson() {
    return ObjectValue.builder()
        .put("request", request)
        .put("timeMillis", time.toEpochMilli())
        .put("settings", settings.toJson())
        .put("findings", Finding.toJson(findings))
        .build();
  }

  static ServerReport of(ObjectValue json) {
    return new ServerReport(
        json.integer("request").orElse(0L),
        Instant.ofEpochMilli(json.integer("timeMillis").orElse(0L)),
        SharedSettings.of(json.object("settings").orElse(ObjectValue.empty())),
        Finding.listOf(json));
  }
}
