package io.binnacle.apis.defaults;

import io.binnacle.apimachinery.schema.IllTypedException;
import io.binnacle.apimachinery.schema.ObjectNormalizer;
import io.binnacle.apis.BuiltInApis;
import io.binnacle.apis.Kinds;
import io.binnacle.apis.kind.TestWriteContext;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.kernel.strategy.Strategy;
import io.binnacle.kernel.strategy.WriteContext;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.util.Optional;

/// Objects taken through the steps of a write that shape what is stored, without admission,
/// allocation and checks.
final class WrittenKinds {
  static final String UID = "5f3a0f0e-90d5-4b6d-8a3a-000000000000";
  private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");

  private final KubernetesFeatures features;
  private final ResourceCatalog catalog;
  private final Defaulter defaults;

  WrittenKinds(KubernetesFeatures features) {
    this.features = features;
    this.catalog = BuiltInApis.of(features).catalog();
    this.defaults = BuiltInApis.of(features).defaulter();
  }

  ObjectValue created(ObjectValue sent) throws IllTypedException {
    ObjectValue object =
        strategy(sent).normalize(complete(sent.withAt(Value.of(UID), "metadata", "uid")));
    object = Kinds.of(features, resource(sent)).withoutDisabledFields(object, Optional.empty());
    return complete(strategy(sent).prepareForCreate(object, context(sent)));
  }

  ObjectValue updated(ObjectValue sent, ObjectValue old) throws IllTypedException {
    ObjectValue read = strategy(sent).normalize(complete(sent));
    ObjectValue object =
        Kinds.of(features, resource(sent)).withoutDisabledFields(read, Optional.of(old));
    return complete(strategy(sent).prepareForUpdate(object, old, context(sent)));
  }

  private ObjectValue complete(ObjectValue object) throws IllTypedException {
    ResourceDefinition definition = definition(object);
    ObjectValue conformed =
        ObjectNormalizer.normalize(
                strategy(object).withTimeDefaults(object, NOW), definition.schema())
            .object();
    ObjectValue read = strategy(object).normalize(defaults.apply(definition.schema(), conformed));
    return ObjectNormalizer.normalize(read, definition.schema()).object();
  }

  private Strategy strategy(ObjectValue object) {
    return Kinds.strategy(features, resource(object));
  }

  private String resource(ObjectValue object) {
    return definition(object).address().qualifiedResource();
  }

  private static WriteContext context(ObjectValue object) {
    String name = object.text("metadata", "name").orElse("");
    return TestWriteContext.of(UserInfo.of("admin"), new ObjectKey("default", name), NOW, true);
  }

  private ResourceDefinition definition(ObjectValue object) {
    return catalog
        .ofKind(
            GroupVersionKind.of(
                object.text("apiVersion").orElseThrow(), object.text("kind").orElseThrow()))
        .orElseThrow();
  }
}
