package io.binnacle.aggregation;

import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.apimachinery.version.VersionChange;
import java.util.stream.Collectors;
import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.schema.IllTypedException;
import io.binnacle.apimachinery.schema.ObjectNormalizer;
import io.binnacle.apimachinery.schema.SchemaSet;
import io.binnacle.clients.http.CompleteResponse;
import io.binnacle.kernel.exchange.Header;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Fetches the list of an API's resources from its server: from the document of aggregated
/// discovery or, if the server has none, from the API's `APIResourceList`. Confined to one thread,
/// and to one APIService.
final class DiscoveryDownload {
  private static final String LIST = "io.k8s.api.apidiscovery.v2.APIGroupDiscoveryList";
  private static final String TYPE = "application/json;g=apidiscovery.k8s.io;v=";
  private static final String AGGREGATED = ";as=APIGroupDiscoveryList";
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final long MAX_RESPONSE_BYTES = 16 << 20;
  private static final int UNAVAILABLE = 503;

  private final ServerConnections connections;
  private final SchemaSet schemas;

  /// The versions of aggregated discovery that are read, the preferred one first.
  private final List<String> formats;

  /// The hash of the last document, and the API's resources in it.
  private Optional<CachedResources> cached = Optional.empty();

  private record CachedResources(String hash, List<Value> resources) {}

  DiscoveryDownload(ServerConnections connections, SchemaSet schemas, KubernetesVersion version) {
    this.connections = connections;
    this.schemas = schemas;
    this.formats =
        VersionChange.DISCOVERY_V2_ONLY.isIn(version) ? List.of("v2") : List.of("v2", "v2beta1");
  }

  /// Returns the resources as aggregated discovery lists them.
  ///
  /// @throws SpiException if the server does not answer, or its answer cannot be used
  List<Value> resources(RemoteApiService apiService) throws SpiException {
    List<Header> headers = new ArrayList<>(DiscoveryProbe.headers(DiscoveryProbe.USER));
    headers.add(
        new Header(
            "Accept",
            formats.stream()
                .map(format -> TYPE + format + AGGREGATED)
                .collect(Collectors.joining(","))));
    cached.ifPresent(last -> headers.add(new Header("If-None-Match", last.hash())));
    CompleteResponse response = get(apiService, "/apis", headers);
    if (response.status() == 304 && cached.isPresent()) {
      return cached.get().resources();
    }
    cached = Optional.empty();
    if (response.status() == UNAVAILABLE) {
      throw unusable("the server responded with status 503");
    }
    String type = response.header("Content-Type").orElse("").replace(" ", "");
    boolean isAggregated =
        formats.stream()
            .anyMatch(format -> (type + ";").contains(";g=apidiscovery.k8s.io;v=" + format + ";"));
    if (response.status() != 200 || !isAggregated) {
      return listedResources(apiService);
    }
    List<Value> resources = find(normalize(read(response)), apiService);
    response
        .header("ETag")
        .ifPresent(hash -> cached = Optional.of(new CachedResources(hash, resources)));
    return resources;
  }

  private CompleteResponse get(RemoteApiService apiService, String path, List<Header> headers)
      throws SpiException {
    InetSocketAddress address = connections.address(apiService.service());
    return connections.of(apiService).get(path, headers, address, MAX_RESPONSE_BYTES, TIMEOUT);
  }

  private static SpiException unusable(String reason) {
    return new SpiException(ErrorKind.UNAVAILABLE, "DISCOVERY", reason);
  }

  private static ObjectValue read(CompleteResponse response) throws SpiException {
    try {
      if (JsonReader.read(response.body()) instanceof ObjectValue document) {
        return document;
      }
    } catch (MalformedException e) {
      throw unusable("the response is not JSON: " + e.getMessage());
    }
    throw unusable("the response is not a JSON object");
  }

  /// Checks the types of all values, since the document becomes a part of this server's.
  private ObjectValue normalize(ObjectValue document) throws SpiException {
    try {
      return ObjectNormalizer.normalize(document, schemas.get(LIST)).object();
    } catch (IllTypedException e) {
      throw unusable("the response is not a discovery document: " + e.getMessage());
    }
  }

  /// Returns the resources of the API in a document; none if the document lacks the API.
  private static List<Value> find(ObjectValue document, RemoteApiService apiService) {
    for (ObjectValue group : document.objects("items")) {
      if (group.text("metadata", "name").orElse("").equals(apiService.group())) {
        for (ObjectValue version : group.objects("versions")) {
          if (version.text("version").orElse("").equals(apiService.version())) {
            return withKinds(version, "resources");
          }
        }
      }
    }
    return List.of();
  }

  /// Adds empty kinds where there are none: some clients fail without them.
  private static List<Value> withKinds(ObjectValue parent, String list) {
    return parent.objects(list).stream().<Value>map(DiscoveryDownload::withKind).toList();
  }

  private static ObjectValue withKind(ObjectValue resource) {
    ObjectValue.Builder kind = ObjectValue.builder(3);
    for (String member : List.of("group", "version", "kind")) {
      kind.put(member, resource.text("responseKind", member).orElse(""));
    }
    ObjectValue complete = resource.with("responseKind", kind.build());
    List<Value> subresources = withKinds(resource, "subresources");
    return subresources.isEmpty()
        ? complete
        : complete.with("subresources", new ListValue(subresources));
  }

  private List<Value> listedResources(RemoteApiService apiService) throws SpiException {
    List<Header> headers =
        new ArrayList<>(DiscoveryProbe.headers(UserInfo.of(DiscoveryProbe.USER.name())));
    headers.add(new Header("Accept", "application/json"));
    CompleteResponse response = get(apiService, apiService.path(), headers);
    if (response.status() != 200) {
      throw unusable(apiService.path() + " responded with status " + response.status());
    }
    ObjectValue converted = ResourceListConverter.toAggregated(read(response).items("resources"));
    ObjectValue group = ObjectValue.of("versions", ListValue.of(converted));
    ObjectValue document = normalize(ObjectValue.of("items", ListValue.of(group)));
    ObjectValue version = document.objects("items").getFirst().objects("versions").getFirst();
    return withKinds(version, "resources");
  }

  static List<ObjectValue> objects(List<Value> values) {
    return values.stream()
        .filter(ObjectValue.class::isInstance)
        .map(ObjectValue.class::cast)
        .toList();
  }
}
