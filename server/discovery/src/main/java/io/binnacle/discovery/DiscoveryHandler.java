package io.binnacle.discovery;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.exchange.AuditObject;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.negotiation.DocumentFormat;
import io.binnacle.kernel.negotiation.DocumentNegotiation;
import io.binnacle.kernel.request.PathHandler;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/// Serves the discovery documents and `/version`. Makes them on first use and caches them.
/// Thread-safe.
public final class DiscoveryHandler implements PathHandler {
  private static final Set<String> ROOTS = Set.of("api", "apis", "version");

  private final Supplier<ResourceCatalog> catalog;
  private final Supplier<RemoteApis> remoteApis;
  private final Supplier<String> serverAddress;
  private final AtomicReference<Documents> documents = new AtomicReference<>();

  /// @param remoteApis returns the APIs of other servers
  /// @param serverAddress returns the host and port that the document at `/api` lists as the
  ///   server's address
  public DiscoveryHandler(
      Supplier<ResourceCatalog> catalog,
      Supplier<RemoteApis> remoteApis,
      Supplier<String> serverAddress) {
    this.catalog = catalog;
    this.remoteApis = remoteApis;
    this.serverAddress = serverAddress;
  }

  /// The documents made from one catalog and one state of the APIs of other servers.
  ///
  /// @param remoteGeneration the generation of that state
  private record Documents(
      ResourceCatalog catalog,
      long remoteGeneration,
      DiscoveredGroups groups,
      Map<String, CachedDocument> byName) {
    CachedDocument get(String name, Supplier<ObjectValue> maker) {
      return byName.computeIfAbsent(name, _ -> CachedDocument.of(maker.get()));
    }
  }

  private Documents current() {
    ResourceCatalog now = catalog.get();
    RemoteApis remote = remoteApis.get();
    return documents.updateAndGet(
        known ->
            known != null
                    && known.catalog().generation() == now.generation()
                    && known.remoteGeneration() == remote.generation()
                ? known
                : new Documents(
                    now,
                    remote.generation(),
                    new DiscoveredGroups(now, remote),
                    new ConcurrentHashMap<>()));
  }

  @Override
  public Optional<Response> answer(RawRequest request) {
    String path = request.path();
    if (!path.startsWith("/")) {
      return Optional.empty();
    }
    String normalizedPath =
        path.length() > 1 && path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
    String[] parts = normalizedPath.substring(1).split("/", -1);
    // The catalog may keep its caller waiting, which other requests need not.
    if (parts.length > 3 || !ROOTS.contains(parts[0])) {
      return Optional.empty();
    }
    Documents current = current();
    ResourceCatalog served = current.catalog();
    Optional<Supplier<ObjectValue>> document = document(parts, current);
    if (document.isEmpty()) {
      return Optional.empty();
    }
    boolean root = parts.length == 1 && (parts[0].equals("api") || parts[0].equals("apis"));
    // Upstream serves `/apis` and its groups without go-restful, by handlers that accept any
    // method.
    boolean goRestful = !parts[0].equals("apis") || parts.length > 2;
    if (goRestful && !request.method().equals("GET")) {
      throw ApiErrors.methodNotAllowed();
    }
    Optional<DocumentFormat> aggregated =
        root
            ? DocumentNegotiation.aggregatedDiscovery(request.headers(), request.query())
            : Optional.empty();
    if (aggregated.isPresent()) {
      return Optional.of(
          current
              .get(
                  normalizedPath + " aggregated",
                  () -> aggregatedDocument(current, parts[0].equals("api")))
              .asAggregated(request, aggregated.get(), served.schemas()));
    }
    if (parts[0].equals("version")) {
      DocumentNegotiation.requireJson(request.headers());
      return Optional.of(
          current
              .get(normalizedPath, document.get())
              .as(DocumentFormat.INDENTED, served.schemas())
              .withAuditObject(AuditObject.NONE));
    }
    DocumentFormat format =
        DocumentNegotiation.discovery(request.headers(), request.query(), goRestful);
    return Optional.of(current.get(normalizedPath, document.get()).as(format, served.schemas()));
  }

  private static ObjectValue aggregatedDocument(Documents current, boolean core) {
    List<String> groups =
        current.groups().inNameOrder().stream().filter(group -> group.isEmpty() == core).toList();
    return AggregatedDiscovery.of(current.catalog(), current.groups(), groups);
  }

  private Optional<Supplier<ObjectValue>> document(String[] parts, Documents current) {
    ResourceCatalog served = current.catalog();
    return switch (parts[0]) {
      case "version" ->
          parts.length == 1
              ? Optional.of(() -> ServerVersion.document(served.features().version()))
              : Optional.empty();
      case "api" ->
          switch (parts.length) {
            case 1 -> Optional.of(() -> UnaggregatedDiscovery.versions(serverAddress.get()));
            case 2 -> Optional.of(resources("", parts[1], served));
            default -> Optional.empty();
          };
      case "apis" ->
          switch (parts.length) {
            case 1 -> Optional.of(() -> UnaggregatedDiscovery.groups(current.groups()));
            case 2 -> group(parts[1], current.groups());
            case 3 ->
                !isServed(parts[1], served) || isUnknownCustomVersion(parts, served)
                    ? Optional.empty()
                    : Optional.of(resources(parts[1], parts[2], served));
            default -> Optional.empty();
          };
      default -> Optional.empty();
    };
  }

  /// Returns whether a path names a version that a group of custom resources does not have.
  /// Upstream treats this as an unknown path. For groups of built-in resources it responds with a
  /// Status.
  private static boolean isUnknownCustomVersion(String[] parts, ResourceCatalog served) {
    String firstVersion = served.groups().getOrDefault(parts[1], List.of()).getFirst();
    return served.of(parts[1], parts[2]).isEmpty()
        && served.of(parts[1], firstVersion).getFirst().customResourceDefinition().isPresent();
  }

  private static boolean isServed(String group, ResourceCatalog served) {
    return !group.isEmpty() && served.groups().containsKey(group);
  }

  private static Optional<Supplier<ObjectValue>> group(String group, DiscoveredGroups groups) {
    List<DiscoveredGroups.DiscoveredVersion> versions = groups.versions(group);
    return versions.isEmpty() || group.isEmpty()
        ? Optional.empty()
        : Optional.of(() -> UnaggregatedDiscovery.group(group, versions));
  }

  private static Supplier<ObjectValue> resources(
      String group, String version, ResourceCatalog served) {
    if (served.of(group, version).isEmpty()) {
      throw ApiErrors.resourceNotServed();
    }
    return () ->
        UnaggregatedDiscovery.resources(
            group, version, served.of(group, version), KubernetesRelease.of(served.features()));
  }
}
