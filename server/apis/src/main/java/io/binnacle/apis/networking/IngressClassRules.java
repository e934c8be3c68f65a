package io.binnacle.apis.networking;

import io.binnacle.apimachinery.validation.Formats;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;

/// Validates IngressClasses, as `ValidateIngressClass` of Kubernetes does.
final class IngressClassRules implements KindRules {
  private static final int MAX_CONTROLLER_LENGTH = 250;

  @Override
  public void validateCreate(ValidatedField object) {
    ValidatedField controller = object.field("spec", "controller");
    controller.requireMaxLength(MAX_CONTROLLER_LENGTH);
    Formats.checkDomainPrefixedPath(controller);
    ReferenceRules.checkParameters(object.field("spec", "parameters"));
  }

  @Override
  public void validateUpdate(ValidatedField object, ObjectValue old) {
    object
        .field("spec", "controller")
        .requireUnchangedString(object.other(old).field("spec", "controller"));
    validateCreate(object);
  }

  @Override
  public void validateDeclared(ValidatedField object, Optional<ObjectValue> old) {
    ValidatedField parameters = object.field("spec", "parameters");
    if (parameters.isPresent()) {
      parameters.field("kind").requireNonEmpty();
      parameters.field("name").requireNonEmpty();
    }
  }
}
