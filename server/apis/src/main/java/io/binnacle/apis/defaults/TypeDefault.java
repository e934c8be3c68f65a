package io.binnacle.apis.defaults;

import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// A default of a Go type. It applies wherever the type occurs: the defaults of `core.v1.PodSpec`
/// also apply within Deployments.
public sealed interface TypeDefault {
  /// The type by the first label of its group, its version and its name: `apps.v1.DeploymentSpec`.
  String type();

  /// Returns this default for the type of the same name in a package such as `resource.v1beta2`;
  /// empty unless this type is in version `v1` of that group.
  default Optional<TypeDefault> inBetaPackage(String beta) {
    String stable = beta.substring(0, beta.indexOf('.')) + ".v1.";
    if (!type().startsWith(stable)) {
      return Optional.empty();
    }
    String renamed = beta + "." + type().substring(stable.length());
    return Optional.of(
        switch (this) {
          case Constant constant -> new Constant(renamed, constant.field(), constant.value());
          case Computed computed -> new Computed(renamed, computed.rule());
        });
  }

  /// A value that does not depend on other fields. It is set before the computed defaults.
  record Constant(String type, String field, Value value) implements TypeDefault {}

  /// An idempotent function that sets defaults which depend on other fields.
  record Computed(String type, UnaryOperator<ObjectValue> rule) implements TypeDefault {}

  static TypeDefault constant(String type, String field, Value value) {
    return new Constant(type, field, value);
  }

  static TypeDefault constant(String type, String field, String text) {
    return new Constant(type, field, Value.of(text));
  }

  static TypeDefault constant(String type, String field, long number) {
    return new Constant(type, field, Value.of(number));
  }

  static TypeDefault computed(String type, UnaryOperator<ObjectValue> rule) {
    return new Computed(type, rule);
  }
}
