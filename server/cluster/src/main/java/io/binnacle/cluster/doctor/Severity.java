package io.binnacle.cluster.doctor;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;
import java.util.stream.Stream;

/// How urgent a [Finding] is, from the least urgent.
public enum Severity {
  /// Advice that does not suit every cluster.
  INFO,
  /// The cluster works, but an administrator should act.
  WARNING,
  /// Requests fail or are about to, or anyone can take over the cluster.
  CRITICAL;

  /// The name in JSON and in metrics.
  @JsonValue
  public String id() {
    return name().toLowerCase(Locale.ROOT);
  }

  /// A severity of a later release counts as a warning.
  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  static Severity parse(String id) {
    return Stream.of(values()).filter(each -> each.id().equals(id)).findFirst().orElse(WARNING);
  }
}
