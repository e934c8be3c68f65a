package io.binnacle.apis.core.componentstatus;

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
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// GET of `componentstatuses`, which are not stored.
final class ComponentStatusOperation implements Operation {
  private final KubernetesFeatures features;
  private final Rendering rendering;
  private final ComponentHealth health;
  private final boolean isList;

  /// @param verb GET or LIST
  ComponentStatusOperation(
      KubernetesFeatures features, Rendering rendering, ComponentHealth health, Verb verb) {
    this.features = features;
    this.rendering = rendering;
    this.health = health;
    this.isList = verb == Verb.LIST;
  }

  @Override
  public Response execute(RequestTarget target) {
    OutputFormat format =
        isList ? Negotiation.outputOfWatchableRoute(target) : Negotiation.output(target);
    if (!isList) {
      if (!ComponentHealth.NAMES.contains(target.key().name())) {
        throw ApiErrors.notFound(target.definition().address(), target.key().name());
      }
      return rendering.object(
          target, target.view(), format, 200, withKind(target, status(target.key().name())));
    }
    SelectionPredicate selection =
        SelectionPredicate.of(
            features.version(), Set.of(), target, CollectionOptions.of(target.request().query()));
    List<ObjectValue> selected =
        ComponentHealth.NAMES.stream().map(this::status).filter(selection::selects).toList();
    if (format.shape().isTable()) {
      return rendering.table(
          target, format, selected.stream().map(status -> withKind(target, status)).toList());
    }
    ObjectValue list =
        ObjectValue.builder()
            .put("kind", target.definition().listKind().kind())
            .put("apiVersion", target.definition().listKind().apiVersion())
            .put("metadata", ObjectValue.empty())
            .put("items", new ListValue(List.copyOf(selected)))
            .build();
    return rendering.list(target, format, list);
  }

  private static ObjectValue withKind(RequestTarget target, ObjectValue status) {
    return status
        .with("kind", Value.of(target.definition().kind().kind()))
        .with("apiVersion", Value.of(target.definition().kind().apiVersion()));
  }

  private ObjectValue status(String name) {
    Optional<String> error = health.problemOf(name);
    ObjectValue condition =
        ObjectValue.builder()
            .put("type", "Healthy")
            .put("status", error.isEmpty() ? "True" : "False")
            .put("message", error.orElse("ok"))
            .build();
    return ObjectValue.builder()
        .put("metadata", ObjectValue.builder().put("name", name).build())
        .put("conditions", ListValue.of(condition))
        .build();
  }
}
