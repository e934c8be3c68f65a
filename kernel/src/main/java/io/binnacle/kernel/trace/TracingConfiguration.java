package io.binnacle.kernel.trace;

import io.binnacle.kernel.error.FieldError;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Set;

/// A `TracingConfiguration`, by which kube-apiserver configures its traces.
///
/// @param collector the URL of a collector that takes OTLP over HTTP
/// @param samplingRatePerMillion of so many requests without a trace of their client, one is traced
public record TracingConfiguration(URI collector, int samplingRatePerMillion) {
  private static final String GROUP = "apiserver.config.k8s.io/";
  private static final Set<String> VERSIONS = Set.of("v1", "v1beta1", "v1alpha1");
  private static final Set<String> FIELDS =
      Set.of("apiVersion", "kind", "endpoint", "samplingRatePerMillion");
  private static final String KIND = "TracingConfiguration";
  private static final String DEFAULT_ENDPOINT = "localhost:4318";
  private static final String DEFAULT_PATH = "/v1/traces";
  private static final int MILLION = 1_000_000;

  /// Reads a configuration.
  ///
  /// @throws SpiException with what is wrong; kube-apiserver's words where it has the error too
  public static TracingConfiguration of(ObjectValue file) throws SpiException {
    String version = file.text("apiVersion").orElse("");
    String kind = file.text("kind").orElse("");
    if (!kind.equals(KIND)
        || !version.startsWith(GROUP)
        || !VERSIONS.contains(version.substring(GROUP.length()))) {
      throw SpiException.misconfigured(
          "no kind \""
              + kind
              + "\" is registered for version \""
              + version
              + "\"; write apiVersion: apiserver.config.k8s.io/v1 and kind: "
              + KIND);
    }
    for (String field : file.names()) {
      if (!FIELDS.contains(field)) {
        throw SpiException.misconfigured("unknown field \"" + field + "\"");
      }
    }
    long rate = file.integer("samplingRatePerMillion").orElse(0L);
    if (rate < 0) {
      throw invalid(
          "samplingRatePerMillion", Long.toString(rate), "sampling rate must be positive");
    }
    if (rate > MILLION) {
      throw invalid(
          "samplingRatePerMillion",
          Long.toString(rate),
          "sampling rate per million must be less than or equal to one million");
    }
    return new TracingConfiguration(
        collector(file.text("endpoint").orElse(DEFAULT_ENDPOINT)), (int) rate);
  }

  private static URI collector(String endpoint) throws SpiException {
    try {
      URI url = new URI(endpoint.contains("//") ? endpoint : "http://" + endpoint);
      if ("http".equals(url.getScheme()) && url.getHost() != null && url.getPort() > 0) {
        String path = String.valueOf(url.getRawPath());
        return path.isEmpty() || path.equals("/") ? url.resolve(DEFAULT_PATH) : url;
      }
    } catch (URISyntaxException malformed) {
      // Reported below.
    }
    throw invalid(
        "endpoint",
        FieldError.quote(endpoint),
        "must be HOST:PORT or http://HOST:PORT of a collector that takes OTLP over HTTP");
  }

  private static SpiException invalid(String field, String value, String why) {
    return SpiException.misconfigured(field + ": Invalid value: " + value + ": " + why);
  }
}
