package io.binnacle.aggregation;

import io.binnacle.apimachinery.client.ApiPath;
import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apis.core.namespace.RemoteObjectDeleter;
import io.binnacle.kernel.exchange.Header;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.transport.outbound.CompleteResponse;
import io.binnacle.transport.outbound.UrlPath;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Deletes the objects that the servers of aggregated APIs have in a namespace. Thread-safe.
final class NamespaceCleaner implements RemoteObjectDeleter {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final long MAX_RESPONSE_BYTES = 16 << 20;
  private static final String PARTIAL_LIST =
      "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1,application/json";

  /// How many objects to list at once: the rest follows in the next attempt.
  private static final String PAGE = "?limit=500";

  private static final String BACKGROUND = "?propagationPolicy=Background";
  private static final int NOT_FOUND = 404;
  private static final int METHOD_NOT_ALLOWED = 405;

  private final ApiServiceInformer apiServices;
  private final RemoteApiCatalog catalog;
  private final ServerConnections connections;

  NamespaceCleaner(
      ApiServiceInformer apiServices, RemoteApiCatalog catalog, ServerConnections connections) {
    this.apiServices = apiServices;
    this.catalog = catalog;
    this.connections = connections;
  }

  @Override
  public Remaining delete(String namespace, UserInfo user) {
    if (!apiServices.isComplete()) {
      return new Remaining(Map.of(), List.of("the APIServices are not loaded yet"), List.of());
    }
    Map<GroupVersionResource, List<ObjectValue>> objects = new HashMap<>();
    List<String> failures = new ArrayList<>();
    List<String> staleVersions = new ArrayList<>();
    Set<String> visited = new HashSet<>();
    for (RemoteApiService apiService : preferredFirst()) {
      ApiDocuments documents = catalog.published(apiService);
      if (documents.isStale()) {
        staleVersions.add(apiService.group() + "/" + apiService.version());
        continue;
      }
      try {
        for (ObjectValue resource : DiscoveryDownload.objects(documents.resources())) {
          String name = resource.text("resource").orElse("");
          if (isDeletable(resource) && visited.add(name + "." + apiService.group())) {
            GroupVersionResource address =
                new GroupVersionResource(apiService.group(), apiService.version(), name);
            List<ObjectValue> remaining =
                new Collection(apiService, address, namespace, user).delete(verbs(resource));
            if (!remaining.isEmpty()) {
              objects.put(address, remaining);
            }
          }
        }
      } catch (SpiException e) {
        failures.add(String.valueOf(e.getMessage()));
      }
    }
    return new Remaining(objects, failures, staleVersions);
  }

  private List<RemoteApiService> preferredFirst() {
    return apiServices.remote().values().stream()
        .sorted(
            Comparator.<RemoteApiService>comparingInt(one -> -one.priority().version())
                .thenComparing(RemoteApiService::name))
        .toList();
  }

  private static boolean isDeletable(ObjectValue resource) {
    return resource.text("scope").orElse("").equals("Namespaced")
        && verbs(resource).containsAll(List.of(Value.of("list"), Value.of("delete")));
  }

  private static List<Value> verbs(ObjectValue resource) {
    return resource.items("verbs");
  }

  /// The objects of one resource in the namespace.
  private final class Collection {
    private final RemoteApiService apiService;
    private final GroupVersionResource resource;
    private final String namespace;
    private final UserInfo user;

    Collection(
        RemoteApiService apiService,
        GroupVersionResource resource,
        String namespace,
        UserInfo user) {
      this.apiService = apiService;
      this.resource = resource;
      this.namespace = namespace;
      this.user = user;
    }

    /// @return the objects that remain
    List<ObjectValue> delete(List<Value> verbs) throws SpiException {
      List<ObjectValue> objects = list();
      if (objects.isEmpty()) {
        return objects;
      }
      if (verbs.contains(Value.of("deletecollection"))) {
        send("DELETE", ApiPath.ofCollection(resource, namespace), BACKGROUND);
      } else {
        for (ObjectValue object : objects) {
          ObjectKey key = new ObjectKey(namespace, object.text("metadata", "name").orElse(""));
          send("DELETE", ApiPath.ofObject(resource, key, ""), BACKGROUND);
        }
      }
      return list();
    }

    private List<ObjectValue> list() throws SpiException {
      Optional<CompleteResponse> response =
          send("GET", ApiPath.ofCollection(resource, namespace), PAGE);
      return response.isEmpty()
          ? List.of()
          : DiscoveryDownload.objects(read(response.get()).items("items"));
    }

    /// @return the response; empty if the server has no such object or resource
    private Optional<CompleteResponse> send(String method, String decodedPath, String query)
        throws SpiException {
      List<Header> headers = new ArrayList<>(DiscoveryProbe.headers(user));
      headers.add(new Header("Accept", method.equals("GET") ? PARTIAL_LIST : "application/json"));
      CompleteResponse response =
          connections
              .of(apiService)
              .request(
                  method,
                  UrlPath.escape(decodedPath) + query,
                  headers,
                  connections.address(apiService.service()),
                  MAX_RESPONSE_BYTES,
                  TIMEOUT);
      if (response.status() == NOT_FOUND || response.status() == METHOD_NOT_ALLOWED) {
        return Optional.empty();
      }
      if (response.status() / 100 != 2) {
        throw failure(
            read(response)
                .text("message")
                .orElse(apiService.name() + " responded with status " + response.status()));
      }
      return Optional.of(response);
    }

    private ObjectValue read(CompleteResponse response) throws SpiException {
      try {
        if (JsonReader.read(response.body()) instanceof ObjectValue object) {
          return object;
        }
      } catch (MalformedException e) {
        // Reported below.
      }
      throw failure(
          apiService.name()
              + " responded with status "
              + response.status()
              + " and no JSON object");
    }
  }

  private static SpiException failure(String reason) {
    return new SpiException(ErrorKind.UNAVAILABLE, "NAMESPACE", reason);
  }
}
