package io.binnacle.cel.library;

import io.binnacle.cel.value.CelBool;
import io.binnacle.cel.value.CelError;
import io.binnacle.cel.value.CelInt;
import io.binnacle.cel.value.CelValue;
import io.binnacle.cel.value.OpaqueValue;
import java.util.function.ToLongFunction;

/// The functions for semantic versions.
public final class SemverLibrary {
  private SemverLibrary() {}

  private static final class SemverValue extends OpaqueValue<SemanticVersion> {
    private SemverValue(SemanticVersion version) {
      super("kubernetes.Semver", version);
    }

    @Override
    protected boolean sameAs(OpaqueValue<SemanticVersion> other) {
      return content().compareTo(other.content()) == 0;
    }
  }

  static void addTo(Functions functions) {
    functions.unary("string_to_semver", text -> parse(text.toString(), /* tolerant= */ false));
    functions.binary(
        "string_bool_to_semver",
        (text, tolerant) -> parse(text.toString(), tolerant == CelBool.TRUE));
    functions.unary(
        "is_semver_string",
        text -> CelBool.of(parse(text.toString(), /* tolerant= */ false) instanceof SemverValue));
    functions.binary(
        "is_semver_string_bool",
        (text, tolerant) ->
            CelBool.of(parse(text.toString(), tolerant == CelBool.TRUE) instanceof SemverValue));
    addNumber(functions, "semver_major", SemanticVersion::major);
    addNumber(functions, "semver_minor", SemanticVersion::minor);
    addNumber(functions, "semver_patch", SemanticVersion::patch);
    functions.binary("semver_compare_to", (one, other) -> new CelInt(order(one, other)));
    functions.binary("semver_is_greater_than", (one, other) -> CelBool.of(order(one, other) > 0));
    functions.binary("semver_is_less_than", (one, other) -> CelBool.of(order(one, other) < 0));
  }

  private static void addNumber(
      Functions functions, String overload, ToLongFunction<SemanticVersion> number) {
    functions.unary(
        overload, (SemverValue value) -> new CelInt(number.applyAsLong(value.content())));
  }

  private static int order(CelValue one, CelValue other) {
    return ((SemverValue) one).content().compareTo(((SemverValue) other).content());
  }

  /// Returns a version, or an error.
  ///
  /// @param tolerant whether forms such as `v1.2` are accepted
  public static CelValue parse(String text, boolean tolerant) {
    try {
      return new SemverValue(
          SemanticVersion.parse(tolerant ? SemanticVersion.normalize(text) : text));
    } catch (SemanticVersion.Malformed malformed) {
      return new CelError(String.valueOf(malformed.getMessage()));
    }
  }
}
