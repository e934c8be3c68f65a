package io.binnacle.cluster.doctor;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The result of all checks, with the most urgent findings first.
///
/// @param servers the servers that the findings cover; none for a stopped data directory
/// @param kubernetes empty if no server has reported a Kubernetes version
@JsonPropertyOrder("result")
public record Diagnosis(
    List<String> servers, List<Finding> findings, Optional<ReportedVersions> kubernetes) {
  public Diagnosis {
    servers = servers.stream().sorted().toList();
    findings =
        findings.stream()
            .sorted(
                Comparator.comparing(Finding::severity, Comparator.reverseOrder())
                    .thenComparing(Finding::check)
                    .thenComparing(finding -> finding.subject().orElse(""))
                    .thenComparing(finding -> finding.server().orElse("")))
            .toList();
  }

  public Diagnosis(List<String> servers, List<Finding> findings) {
    this(servers, findings, Optional.empty());
  }

  public Diagnosis with(List<Finding> more) {
    return new Diagnosis(
        servers, Stream.concat(findings.stream(), more.stream()).toList(), kubernetes);
  }

  /// Returns the findings on which an administrator should act.
  public List<Finding> problems() {
    return findings.stream().filter(Finding::isProblem).toList();
  }

  /// Returns the severity of the most urgent problem; empty if there is none.
  public Optional<Severity> worst() {
    return problems().stream().map(Finding::severity).findFirst();
  }

  @JsonProperty
  String result() {
    return worst().map(Severity::id).orElse("ok");
  }
}
