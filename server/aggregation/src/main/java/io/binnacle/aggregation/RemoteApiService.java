package io.binnacle.aggregation;

import io.binnacle.discovery.ApiPriority;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;

/// An APIService whose API another server serves.
///
/// @param name its name, `VERSION.GROUP`
/// @param service the Service of the server
/// @param caBundle the CA certificates that verify the server, in base64; empty for those of the
///   Java runtime
/// @param skipsVerification whether the server is not verified
/// @param isAvailable whether the condition `Available` is true
record RemoteApiService(
    String name,
    String group,
    String version,
    ServicePort service,
    String caBundle,
    boolean skipsVerification,
    ApiPriority priority,
    boolean isAvailable) {
  private static final String OWN_GROUP = "apiregistration.k8s.io";
  private static final long HTTPS = 443;

  /// A port of a Service.
  record ServicePort(String namespace, String name, int port) {
    /// Returns the host name for which the server's certificate must be valid.
    String hostName() {
      return name + "." + namespace + ".svc";
    }
  }

  /// Returns the registration of another server; empty if this server serves the API itself. This
  /// server always serves the core group and the group of APIServices itself: without the first the
  /// cluster cannot work, and without the second a wrong registration could not be removed.
  static Optional<RemoteApiService> of(ObjectValue apiService) {
    ObjectValue spec = apiService.object("spec").orElse(ObjectValue.empty());
    String group = spec.text("group").orElse("");
    if (group.isEmpty() || group.equals(OWN_GROUP)) {
      return Optional.empty();
    }
    return spec.object("service")
        .map(
            service ->
                new RemoteApiService(
                    apiService.text("metadata", "name").orElse(""),
                    group,
                    spec.text("version").orElse(""),
                    new ServicePort(
                        service.text("namespace").orElse(""),
                        service.text("name").orElse(""),
                        service.integer("port").orElse(HTTPS).intValue()),
                    spec.text("caBundle").orElse(""),
                    spec.flag("insecureSkipTLSVerify"),
                    priority(spec),
                    AvailableCondition.of(apiService)
                        .filter(AvailableCondition::isTrue)
                        .isPresent()));
  }

  static ApiPriority priority(ObjectValue spec) {
    return new ApiPriority(
        spec.integer("groupPriorityMinimum").orElse(0L).intValue(),
        spec.integer("versionPriority").orElse(0L).intValue());
  }

  /// Returns the path of the API: `/apis/GROUP/VERSION`.
  String path() {
    return "/apis/" + group + "/" + version;
  }

  /// Returns whether another state of the APIService names the same server and verifies it in the
  /// same way.
  boolean hasServerOf(RemoteApiService other) {
    return service.equals(other.service)
        && caBundle.equals(other.caBundle)
        && skipsVerification == other.skipsVerification;
  }

  /// Returns whether another state of the APIService has the same specification; its condition may
  /// differ.
  boolean hasSpecOf(RemoteApiService other) {
    return priority.equals(other.priority) && hasServerOf(other);
  }
}
