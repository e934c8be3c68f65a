package io.binnacle.aggregation.hollowmetrics;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.schema.SchemaSet;
import io.binnacle.apimachinery.selector.FieldSelector;
import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.operation.QueryParameters;
import io.binnacle.kernel.operation.Verb;
import io.binnacle.kernel.rendering.ComputedRendering;
import io.binnacle.kernel.request.AggregatedApiFinder.ApiServer;
import io.binnacle.kernel.request.AggregatedApiFinder.AuthorizedCall;
import io.binnacle.kernel.request.RequestInfo.ResourceInfo;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Clock;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Serves `metrics.k8s.io` for hollow nodes and their pods, in place of metrics-server, which
/// cannot run on a hollow node. Requests are already authorized. Thread-safe.
public final class HollowMetricsApi implements ApiServer {
  public static final String GROUP = "metrics.k8s.io";

  private static final String NAME = "metadata.name";
  private static final String NAMESPACE = "metadata.namespace";

  private final String version;
  private final String root;
  private final ObjectReader objects;
  private final SchemaSet schemas;
  private final Clock clock;
  private final ComputedRendering rendering;

  private HollowMetricsApi(String version, ObjectReader objects, SchemaSet schemas, Clock clock) {
    this.version = version;
    this.root = "/apis/" + GROUP + "/" + version;
    this.objects = objects;
    this.schemas = schemas;
    this.clock = clock;
    this.rendering = new ComputedRendering(schemas, clock);
  }

  /// Returns an instance for each version of the API, the preferred one first. They have the same
  /// fields.
  public static List<HollowMetricsApi> of(
      ResourceCatalog catalog, ObjectReader objects, Clock clock) {
    List<String> versions =
        VersionChange.METRICS_API_V1.isIn(catalog.features())
            ? List.of("v1", "v1beta1")
            : List.of("v1beta1");
    return versions.stream()
        .map(version -> new HollowMetricsApi(version, objects, catalog.schemas(), clock))
        .toList();
  }

  public String version() {
    return version;
  }

  /// Returns whether a path belongs to this version.
  public boolean serves(String path) {
    return path.startsWith(root)
        && (path.length() == root.length() || path.charAt(root.length()) == '/');
  }

  /// Returns the resources as an `APIResourceList` has them.
  public static List<Value> resources() {
    return Stream.of(MetricsKind.values()).<Value>map(MetricsKind::apiResource).toList();
  }

  @Override
  public Response answer(AuthorizedCall call) {
    if (!call.raw().method().equals("GET")) {
      throw ApiErrors.methodNotAllowed();
    }
    if (!(call.info() instanceof ResourceInfo info)) {
      return Response.json(resourceList());
    }
    try {
      return read(call.raw(), info);
    } catch (SpiException e) {
      throw ApiErrors.unavailable("cannot read the nodes and pods: " + e.getMessage(), 1);
    }
  }

  private ObjectValue resourceList() {
    return ObjectValue.builder()
        .put("kind", "APIResourceList")
        .put("apiVersion", "v1")
        .put("groupVersion", GROUP + "/" + version)
        .put("resources", new ListValue(resources()))
        .build();
  }

  private Response read(RawRequest request, ResourceInfo info) throws SpiException {
    MetricsKind kind =
        MetricsKind.ofResource(info.resource().resource())
            .filter(found -> hasRoute(found, info))
            .orElseThrow(ApiErrors::resourceNotServed);
    if (info.verb() == Verb.LIST) {
      return rendering.list(
          request, kind.type(version, schemas), metrics(kind, info, selection(request.query())));
    }
    if (info.verb() != Verb.GET) {
      throw ApiErrors.methodNotSupported(info.resource(), info.verbWord());
    }
    List<ObjectValue> found =
        metrics(kind, info, object -> object.hasTextAt(info.name(), "metadata", "name"));
    if (found.isEmpty()) {
      throw kind.notFound(version, new ObjectKey(info.namespace(), info.name()));
    }
    return rendering.object(request, kind.type(version, schemas), found.getFirst());
  }

  private static boolean hasRoute(MetricsKind kind, ResourceInfo info) {
    return info.subresource().isEmpty()
        && (info.inNamespace()
            ? kind.isNamespaced()
            : !kind.isNamespaced() || info.name().isEmpty());
  }

  private List<ObjectValue> metrics(
      MetricsKind kind, ResourceInfo info, Predicate<ObjectValue> isSelected) throws SpiException {
    HollowMetrics metrics = new HollowMetrics(objects, clock.instant());
    return switch (kind) {
      case NODES -> metrics.ofNodes(isSelected);
      case PODS -> metrics.ofPods(info.namespace(), isSelected);
    };
  }

  private static Predicate<ObjectValue> selection(Query query) {
    LabelSelector labels = LabelSelector.parse(QueryParameters.text(query, "labelSelector"));
    FieldSelector fields = FieldSelector.parse(QueryParameters.text(query, "fieldSelector"));
    for (FieldSelector.Requirement requirement : fields.requirements()) {
      if (!List.of(NAME, NAMESPACE).contains(requirement.field())) {
        throw ApiErrors.badRequest(
            "%s is not a known field selector: only \"%s\", \"%s\""
                .formatted(FieldError.quote(requirement.field()), NAME, NAMESPACE));
      }
    }
    return object ->
        labels.selects(object)
            && fields.matches(
                field ->
                    object.text("metadata", field.equals(NAME) ? "name" : "namespace").orElse(""));
  }
}
