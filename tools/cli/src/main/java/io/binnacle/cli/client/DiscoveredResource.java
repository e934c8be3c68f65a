package io.binnacle.cli.client;

import io.binnacle.spi.model.GroupVersionResource;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A resource that a server serves, in its preferred version.
///
/// @param isStored false for what cannot be watched, such as reviews and metrics
/// @param names those by which kubectl knows it, in lowercase
public record DiscoveredResource(
    GroupVersionResource address,
    String kind,
    boolean isNamespaced,
    boolean isStored,
    List<String> names) {

  /// Returns the kind with its group, such as `Deployment.apps`.
  public String qualifiedKind() {
    return address.group().isEmpty() ? kind : kind + "." + address.group();
  }

  /// Returns the path that lists its objects in all namespaces.
  public String listPath() {
    return (address.group().isEmpty() ? "/api/" : "/apis/")
        + Stream.of(address.group(), address.version(), address.resource())
            .filter(part -> !part.isEmpty())
            .map(ApiClient::escaped)
            .collect(Collectors.joining("/"));
  }
}
