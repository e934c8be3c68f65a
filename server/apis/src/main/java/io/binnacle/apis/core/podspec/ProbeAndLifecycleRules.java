package io.binnacle.apis.core.podspec;

import io.binnacle.apimachinery.validation.Formats;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.PortRules;
import java.util.List;
import java.util.OptionalLong;

/// Validates probes and lifecycle hooks, as upstream's `validateProbe`, `validateLifecycle` and
/// `validateHandler` do.
final class ProbeAndLifecycleRules {
  private static final List<String> PROBE_HANDLERS =
      List.of("exec", "httpGet", "tcpSocket", "grpc");
  private static final List<String> LIFECYCLE_HANDLERS =
      List.of("exec", "httpGet", "tcpSocket", "sleep");

  private ProbeAndLifecycleRules() {}

  /// Checks the three probes of a container. `gracePeriod` is the pod's
  /// `terminationGracePeriodSeconds`.
  static void checkProbes(ValidatedField container, OptionalLong gracePeriod) {
    ValidatedField liveness = container.field("livenessProbe");
    if (liveness.isPresent()) {
      checkProbe(liveness, gracePeriod);
      requireOneSuccess(liveness);
    }
    ValidatedField readiness = container.field("readinessProbe");
    if (readiness.isPresent()) {
      checkProbe(readiness, gracePeriod);
      if (readiness.field("terminationGracePeriodSeconds").isPresent()) {
        readiness
            .field("terminationGracePeriodSeconds")
            .reportInvalid("must not be set for readinessProbes");
      }
    }
    ValidatedField startup = container.field("startupProbe");
    if (startup.isPresent()) {
      checkProbe(startup, gracePeriod);
      requireOneSuccess(startup);
    }
  }

  private static void requireOneSuccess(ValidatedField probe) {
    long threshold = probe.field("successThreshold").integer().orElse(0);
    if (threshold != 1) {
      probe.field("successThreshold").reportInvalid("must be 1", Long.toString(threshold));
    }
  }

  private static void checkProbe(ValidatedField probe, OptionalLong gracePeriod) {
    checkHandler(probe, PROBE_HANDLERS, gracePeriod);
    for (String name :
        List.of(
            "initialDelaySeconds",
            "timeoutSeconds",
            "periodSeconds",
            "successThreshold",
            "failureThreshold")) {
      probe.field(name).requireNotNegative();
    }
    probe.field("terminationGracePeriodSeconds").requirePositive();
  }

  /// @param os the operating system of the pod; empty when it is not set
  static void checkLifecycle(ValidatedField lifecycle, OptionalLong gracePeriod, String os) {
    for (String name : List.of("postStart", "preStop")) {
      if (lifecycle.field(name).isPresent()) {
        checkHandler(lifecycle.field(name), LIFECYCLE_HANDLERS, gracePeriod);
      }
    }
    ValidatedField signal = lifecycle.field("stopSignal");
    if (signal.isPresent()) {
      StopSignalRules.check(signal, os);
    }
  }

  private static void checkHandler(
      ValidatedField holder, List<String> kinds, OptionalLong gracePeriod) {
    boolean found = false;
    for (String kind : kinds) {
      ValidatedField handler = holder.field(kind);
      if (!handler.isPresent()) {
        continue;
      }
      if (found) {
        handler.reportForbidden("may not specify more than 1 handler type");
        continue;
      }
      found = true;
      switch (kind) {
        case "exec" -> handler.field("command").requireNonEmpty();
        case "httpGet" -> checkHttpGet(handler);
        case "tcpSocket" -> PortRules.checkNumberOrName(handler.field("port"));
        case "grpc" -> {
          PortRules.checkNumber(handler.field("port"));
          handler.field("mode").checkEnumIfPresent(List.of("Plaintext", "TLS"));
        }
        default -> checkSleep(handler, gracePeriod);
      }
    }
    if (!found) {
      holder.reportRequired("must specify a handler type");
    }
  }

  private static void checkHttpGet(ValidatedField get) {
    get.field("path").requireNonEmpty();
    PortRules.checkNumberOrName(get.field("port"));
    get.field("scheme").requireOneOf(List.of("HTTP", "HTTPS"));
    for (ValidatedField header : get.field("httpHeaders").items()) {
      String name = header.field("name").text();
      get.field("httpHeaders").checkText(name, Formats::headerName);
    }
    ValidatedField protocol = get.field("protocol");
    protocol.checkEnumIfPresent(List.of("HTTP1", "HTTP2"));
    if (protocol.is("HTTP2") && !get.field("scheme").is("HTTP")) {
      protocol.reportInvalidEnum("is only supported with HTTP (H2C)");
    } else if (protocol.is("HTTP2") && !get.field("host").isEmpty()) {
      get.field("host").reportInvalid("must be empty when `protocol` is \"HTTP2\"");
    }
  }

  private static void checkSleep(ValidatedField sleep, OptionalLong gracePeriod) {
    long seconds = sleep.field("seconds").integer().orElse(0);
    if (gracePeriod.isPresent() && (seconds < 0 || seconds > gracePeriod.getAsLong())) {
      sleep.reportInvalid(
          "must be non-negative and less than terminationGracePeriodSeconds ("
              + gracePeriod.getAsLong()
              + ")",
          Long.toString(seconds));
    }
  }
}
