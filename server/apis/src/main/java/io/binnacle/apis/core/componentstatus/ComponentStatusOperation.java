package io.binnacle.apis.core.componentstatus;

import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.negotiation.Negotiation;
import io.binnacle.kernel.negotiation.OutputFormat;
import io.binnacle.kernel.operation.Operation;
import io.binnacle.kernel.operation.RequestTarget;
import io.binnacle.kernel.operation.Verb;
import io.binnacle.kernel.read.CollectionOptions;
import io.binnacle.kernel.read.SelectionPredicate;
import io.binnacle.kernel.rendering.Rendering;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;
import java.util.function.Supplier;

/// GET of `componentstatuses`, which are not stored. The only component that the API server can
/// check is its store.
final class ComponentStatusOperation implements Operation {
  private static final String STORE = "etcd-0";

  private final KubernetesVersion version;
  private final Rendering rendering;
  private final Supplier<Optional<String>> storeProblem;
  private final boolean isList;

  /// @param storeProblem the current error of the store, if any
  /// @param verb GET or LIST
  ComponentStatusOperation(
      KubernetesVersion version,
      Rendering rendering,
      Supplier<Optional<String>> storeProblem,
      Verb verb) {
    this.version = version;
    this.rendering = rendering;
    this.storeProblem = storeProblem;
    this.isList = verb == Verb.LIST;
  }

  @Override
  public Response execute(RequestTarget target) {
    OutputFormat format =
        isList ? Negotiation.outputOfWatchableRoute(target) : Negotiation.output(target);
    if (!isList) {
      if (!target.key().name().equals(STORE)) {
        throw ApiErrors.notFound(target.definition().address(), target.key().name());
      }
      return rendering.object(target, target.view(), format, 200, componentStatus(target));
    }
    boolean isSelected =
        SelectionPredicate.of(version, target, CollectionOptions.of(target.request().query()))
            .selects(componentStatus(target));
    if (format.shape().isTable()) {
      return isSelected
          ? rendering.object(target, target.view(), format, 200, componentStatus(target))
          : rendering.emptyTable(target, format);
    }
    ObjectValue list =
        ObjectValue.builder()
            .put("kind", target.definition().listKind().kind())
            .put("apiVersion", target.definition().listKind().apiVersion())
            .put("metadata", ObjectValue.empty())
            .put("items", isSelected ? ListValue.of(status().build()) : ListValue.of())
            .build();
    return rendering.list(target, format, list);
  }

  private ObjectValue componentStatus(RequestTarget target) {
    return status()
        .put("kind", target.definition().kind().kind())
        .put("apiVersion", target.definition().kind().apiVersion())
        .build();
  }

  private ObjectValue.Builder status() {
    Optional<String> error = storeProblem.get();
    ObjectValue condition =
        ObjectValue.builder()
            .put("type", "Healthy")
            .put("status", error.isEmpty() ? "True" : "False")
            .put("message", error.orElse("ok"))
            .build();
    return ObjectValue.builder()
        .put("metadata", ObjectValue.builder().put("name", STORE).build())
        .put("conditions", ListValue.of(condition));
  }
}
