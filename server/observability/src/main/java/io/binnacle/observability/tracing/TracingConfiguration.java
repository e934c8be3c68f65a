package io.binnacle.observability.tracing;

import io.binnacle.apimachinery.address.HostAndPort;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.files.ConfigurationFiles;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Objects;
import java.util.Set;

/// A `TracingConfiguration`, by which kube-apiserver configures its traces.
///
/// @param collector `dns://HOST:PORT` or `unix:///PATH` for OTLP over gRPC, `http://HOST:PORT/PATH`
///   for OTLP over HTTP
/// @param samplingRatePerMillion of so many requests without a trace of their client, one is traced
public record TracingConfiguration(URI collector, int samplingRatePerMillion) {
  private static final Set<String> VERSIONS = Set.of("v1", "v1beta1", "v1alpha1");
  private static final Set<String> FIELDS =
      Set.of("apiVersion", "kind", "endpoint", "samplingRatePerMillion");
  private static final String KIND = "TracingConfiguration";
  private static final String DEFAULT_ENDPOINT = "localhost:4317";
  private static final String DEFAULT_PATH = "/v1/traces";

  private static final int MILLION = 1_000_000;

  /// Reads a configuration.
  ///
  /// @throws SpiException with what is wrong; kube-apiserver's words where it has the error too
  public static TracingConfiguration of(ObjectValue file) throws SpiException {
    // kube-apiserver knows which type it expects, so the header is optional.
    ConfigurationFiles.requireKind(
        ObjectValue.builder()
            .put(
                "apiVersion",
                file.text("apiVersion")
                    .filter(text -> !text.isEmpty())
                    .orElse("apiserver.config.k8s.io/v1"))
            .put("kind", file.text("kind").filter(text -> !text.isEmpty()).orElse(KIND))
            .build(),
        KIND,
        VERSIONS);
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
        collector(file.text("endpoint").filter(text -> !text.isEmpty()).orElse(DEFAULT_ENDPOINT)),
        (int) rate);
  }

  private static URI collector(String endpoint) throws SpiException {
    try {
      // In gRPC's names the host is the path; what may stand before it is a name server.
      String text = endpoint.replaceFirst("^dns:///", "dns://");
      URI url = new URI(text.contains("//") ? text : "dns://" + text);
      String path = Objects.requireNonNullElse(url.getRawPath(), "");
      boolean hasPath = path.length() > 1;
      boolean hasAddress = HostAndPort.ofUrl(url.toString(), /* defaultPort= */ 0).isPresent();
      boolean isValid =
          switch (String.valueOf(url.getScheme())) {
            case "dns" -> hasAddress && !hasPath;
            case "unix" -> url.getRawAuthority() == null && hasPath;
            case "http" -> hasAddress;
            default -> false;
          };
      if (isValid) {
        return url.getScheme().equals("http") && !hasPath ? url.resolve(DEFAULT_PATH) : url;
      }
    } catch (URISyntaxException malformed) {
      // Reported below.
    }
    throw invalid(
        "endpoint",
        FieldError.quote(endpoint),
        "must be HOST:PORT or unix:///PATH for OTLP over gRPC, or http://HOST:PORT for HTTP");
  }

  private static SpiException invalid(String field, String value, String why) {
    return SpiException.misconfigured(field + ": Invalid value: " + value + ": " + why);
  }
}
