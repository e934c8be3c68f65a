package io.binnacle.tls;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// How far the replacement of the cluster's CAs has come.
public enum RotationPhase {
  /// Both CAs are trusted; the old one signs.
  STARTED,
  /// Both are trusted; the new one signs.
  SWITCHED,
  /// Only the new one is left.
  FINISHED,
  /// Only the old one is left.
  CANCELED;

  /// Returns the phase whose [#text] this is.
  public static Optional<RotationPhase> parse(String text) {
    return Stream.of(values()).filter(phase -> phase.text().equals(text)).findFirst();
  }

  /// Returns the name in files, in the store and for operators.
  @JsonValue
  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }

  public boolean hasEnded() {
    return this == FINISHED || this == CANCELED;
  }

  public boolean signsWithNew() {
    return this == SWITCHED || this == FINISHED;
  }

  /// Returns whether a server in this phase can be in the other one, now or later.
  public boolean leadsTo(RotationPhase other) {
    return this == other || this == STARTED || (this == SWITCHED && other == FINISHED);
  }
}
