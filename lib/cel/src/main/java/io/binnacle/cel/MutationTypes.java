package io.binnacle.cel;

import com.google.common.collect.ImmutableSet;
import dev.cel.common.types.CelType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.types.StructType;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The CEL types from which a MutatingAdmissionPolicy builds its patch: `JSONPatch`, and `Object`
/// with its nested types, whose fields can have any type.
final class MutationTypes {
  private static final Map<String, CelType> JSON_PATCH =
      Map.of(
          "op", SimpleType.STRING,
          "path", SimpleType.STRING,
          "from", SimpleType.STRING,
          "value", SimpleType.DYN);

  private static final Pattern IDENTIFIER = Pattern.compile("[a-zA-Z_][a-zA-Z0-9_]*");

  private MutationTypes() {}

  /// Returns all identifiers in an expression.
  static Set<String> identifiers(String expression) {
    return IDENTIFIER
        .matcher(expression)
        .results()
        .map(MatchResult::group)
        .collect(Collectors.toSet());
  }

  /// Returns a type by its name; empty if it is not one of these types.
  ///
  /// @param fieldNames the names of the fields of the `Object` types. Upstream allows any name, but
  ///   cel-java needs a list, so callers pass all identifiers in the expression
  @SuppressWarnings("Immutable")
  static Optional<CelType> find(String name, Set<String> fieldNames) {
    if (name.equals("JSONPatch")) {
      return Optional.of(Environment.struct(name, JSON_PATCH));
    }
    if (name.equals("Object") || name.startsWith("Object.")) {
      return Optional.of(
          StructType.create(
              name, ImmutableSet.copyOf(fieldNames), field -> Optional.of(SimpleType.DYN)));
    }
    return Optional.empty();
  }
}
