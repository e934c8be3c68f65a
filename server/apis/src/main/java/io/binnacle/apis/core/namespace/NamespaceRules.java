package io.binnacle.apis.core.namespace;

import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;

/// Validates the finalizers in the specification of a Namespace, as `ValidateNamespace` of
/// Kubernetes does.
final class NamespaceRules implements KindRules {
  private static final List<String> STANDARD =
      List.of("kubernetes", "orphan", "foregroundDeletion");

  @Override
  public void validateCreate(ValidatedField object) {
    ValidatedField finalizers = object.field("spec", "finalizers");
    // Upstream's path has no index here, but has one when the subresource `finalize` is written.
    finalizers.items().forEach(item -> checkFinalizer(item.withPath(finalizers.path())));
  }

  @Override
  public void validateSubresourceUpdate(
      String subresource, ValidatedField object, ObjectValue old) {
    if (subresource.equals("finalize")) {
      object.field("spec", "finalizers").items().forEach(NamespaceRules::checkFinalizer);
    }
  }

  private static void checkFinalizer(ValidatedField finalizer) {
    finalizer.check(finalizer::labelKeyErrors);
    if (!finalizer.text().contains("/") && !STANDARD.contains(finalizer.text())) {
      finalizer.reportInvalid(
          "name is neither a standard finalizer name nor is it fully qualified");
    }
  }
}
