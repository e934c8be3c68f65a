package io.binnacle.structural;

import io.binnacle.apimachinery.codec.LargeStackThread;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The rules in `x-kubernetes-validations` of a schema. They are compiled when the first object is
/// validated: that takes much longer than compiling the rest of the schema. Thread-safe.
final class ValidationRules {
  private final KubernetesVersion version;
  private final SchemaNode schema;
  private final CelResultCache results = new CelResultCache();

  /// The schema whose rules are to be compiled; null once they are.
  private @Nullable ObjectValue openApiSchema;

  private volatile @Nullable RuleNode compiled;

  /// @param openApiSchema `openAPIV3Schema`
  /// @param schema the same schema, compiled
  ValidationRules(KubernetesVersion version, ObjectValue openApiSchema, SchemaNode schema) {
    this.version = version;
    this.openApiSchema = openApiSchema;
    this.schema = schema;
  }

  /// Returns the errors of an object that fits the schema.
  ///
  /// @param old the object before an update, which may keep values that violate rules; null for a
  ///   new object
  /// @param warnings receives the violations that are kept
  List<FieldError> errors(
      ObjectValue object, @Nullable ObjectValue old, Consumer<String> warnings) {
    RuleNode rules = compiled;
    return RuleEvaluation.errors(
        version, rules == null ? compile() : rules, object, old, results, warnings);
  }

  private synchronized RuleNode compile() {
    RuleNode rules = compiled;
    if (rules == null) {
      ObjectValue source = Objects.requireNonNull(openApiSchema);
      // Schemas may be nested as deeply as request bodies, which is too deep for the caller's
      // stack.
      rules =
          LargeStackThread.run(
              () -> RuleCompiler.compile(version, source, schema, /* isResource= */ true));
      openApiSchema = null;
      compiled = rules;
    }
    return rules;
  }
}
