package io.binnacle.kernel.read;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.negotiation.Negotiation;
import io.binnacle.kernel.negotiation.OutputFormat;
import io.binnacle.kernel.operation.EngineOption;
import io.binnacle.kernel.operation.Operation;
import io.binnacle.kernel.operation.QueryParameters;
import io.binnacle.kernel.operation.RequestTarget;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.registry.ObjectVersion;
import io.binnacle.kernel.registry.ResourceVersionParser;
import io.binnacle.kernel.rendering.Rendering;
import io.binnacle.memory.ObjectMemory;
import io.binnacle.memory.RequestMemory;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// GET of one object or subresource.
public final class GetOperation implements Operation {
  private final Set<EngineOption> engineOptions;
  private final ObjectStore store;
  private final Rendering rendering;

  public GetOperation(Set<EngineOption> engineOptions, ObjectStore store, Rendering rendering) {
    this.engineOptions = engineOptions;
    this.store = store;
    this.rendering = rendering;
  }

  @Override
  public Response execute(RequestTarget target) {
    OutputFormat format = Negotiation.output(target);
    if (QueryParameters.flag(target.request().query(), "export").orElse(false)) {
      throw ApiErrors.badRequest(
          "the export parameter, deprecated since v1.14, is no longer supported");
    }
    String version = QueryParameters.text(target.request().query(), "resourceVersion");
    Optional<FieldError> malformed =
        version.isEmpty() ? Optional.empty() : ResourceVersionParser.errorOf(version);
    if (malformed.isPresent() && engineOptions.contains(EngineOption.VALIDATES_GET_VERSION)) {
      GroupVersionResource resource = target.definition().address();
      // Upstream gives the resource as the kind.
      throw ApiErrors.invalid(
          new GroupVersionKind(resource.group(), resource.version(), resource.resource()),
          target.key().name(),
          List.of(malformed.get()));
    }
    ResourceVersionParser.checkForGet(version);
    ObjectVersion object =
        store
            .get(target.definition(), target.key(), version, target.request().deadline())
            .orElseThrow(
                () -> ApiErrors.notFound(target.definition().address(), target.key().name()));
    if (format.isPlainJson() && target.view().isWholeObject()) {
      // The stored JSON, which the store may have to load, and its copy.
      RequestMemory.current().reserve(2L * object.stored().length());
    } else {
      ObjectMemory.reserveToRead(object.stored(), object::heapSize);
    }
    return rendering.storedObject(target, target.view(), format, 200, object);
  }
}
