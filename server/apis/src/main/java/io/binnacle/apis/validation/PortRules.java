package io.binnacle.apis.validation;

import io.binnacle.apimachinery.validation.Formats;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.spi.value.TextValue;
import java.util.List;

/// Validates ports in specifications.
public final class PortRules {
  private static final List<String> PROTOCOLS = List.of("SCTP", "TCP", "UDP");

  private PortRules() {}

  /// Validates a port number; an absent port is treated as 0.
  public static void checkNumber(ValidatedField port) {
    long number = port.integer().orElse(0);
    Formats.portNumber(number).forEach(error -> port.reportInvalid(error, Long.toString(number)));
  }

  /// Validates a port number or name; an absent port is treated as 0.
  public static void checkNumberOrName(ValidatedField port) {
    if (isName(port)) {
      port.check(Formats::portName);
    } else {
      checkNumber(port);
    }
  }

  /// Whether a port is given by its name.
  public static boolean isName(ValidatedField port) {
    return port.value().filter(TextValue.class::isInstance).isPresent();
  }

  /// Validates a required protocol.
  public static void checkProtocol(ValidatedField protocol) {
    protocol.checkRequiredEnum(PROTOCOLS);
  }
}
