package io.binnacle.apis.validation;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.schema.IllTypedException;
import io.binnacle.apimachinery.schema.ObjectNormalizer;
import io.binnacle.apimachinery.schema.OmittedEmptyFields;
import io.binnacle.apis.BuiltInApis;
import io.binnacle.apis.Kinds;
import io.binnacle.apis.defaults.Defaulter;
import io.binnacle.apis.kind.TestWriteContext;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.kernel.strategy.WriteContext;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Objects taken through the steps that come before their rules, and the rules.
final class CheckedKinds {
  private final KubernetesFeatures features;
  private final ResourceCatalog catalog;
  private final Defaulter defaults;

  CheckedKinds(KubernetesFeatures features) {
    this.features = features;
    this.catalog = BuiltInApis.of(features).completeCatalog();
    this.defaults = BuiltInApis.of(features).defaulter();
  }

  /// What is wrong with an object, but for its metadata.
  ///
  /// @param step `create`, `update` or a subresource that changes it
  /// @param sent the object as a client would send it
  List<String> errors(String step, ObjectValue object, ObjectValue old, ObjectValue sent) {
    ResourceDefinition definition = definition(object);
    String resource = definition.address().qualifiedResource();
    ObjectValue shown = OmittedEmptyFields.of(sent, definition.schema()).restoreForMessages(object);
    List<FieldError> errors = new ArrayList<>();
    if (step.equals("create")) {
      errors.addAll(
          Kinds.of(features, resource).validateCreate(object, shown, ObjectValue.empty()));
    } else {
      String subresource = step.equals("update") ? "" : step;
      errors.addAll(
          Kinds.of(features, resource)
              .validateUpdate(subresource, object, shown, old, ObjectValue.empty()));
    }
    Optional<ObjectValue> stored = step.equals("create") ? Optional.empty() : Optional.of(old);
    return Kinds.of(features, resource).withDeclaredErrors(errors, object, stored).stream()
        .map(FieldError::toString)
        .toList();
  }

  /// A new object as the server has it when it checks it, with what its kind's strategy sets.
  ObjectValue begun(ObjectValue object, String uid) throws IllTypedException {
    ResourceDefinition definition = definition(object);
    WriteContext context =
        TestWriteContext.of(
            UserInfo.of("admin"),
            new ObjectKey("default", object.text("metadata", "name").orElse("")),
            Instant.EPOCH,
            true);
    ObjectValue born = complete(object.withAt(Value.of(uid), "metadata", "uid"));
    return complete(
        Kinds.strategy(features, definition.address().qualifiedResource())
            .prepareForCreate(born, context));
  }

  private ResourceDefinition definition(ObjectValue object) {
    return catalog
        .ofKind(
            GroupVersionKind.of(
                object.text("apiVersion").orElseThrow(), object.text("kind").orElseThrow()))
        .orElseThrow();
  }

  /// The object as the server has it when it checks it.
  ObjectValue complete(ObjectValue object) throws IllTypedException {
    ResourceDefinition definition = definition(object);
    ObjectValue conformed = ObjectNormalizer.normalize(object, definition.schema()).object();
    ObjectValue inMemory = OmittedEmptyFields.of(object, definition.schema()).restoreIn(conformed);
    return ObjectNormalizer.normalize(
            defaults.apply(definition.schema(), inMemory), definition.schema())
        .object();
  }
}
