package io.binnacle.cel.library;

import io.binnacle.cel.library.Implementation.Binary;
import io.binnacle.cel.library.Implementation.Unary;
import io.binnacle.cel.value.CelBool;
import io.binnacle.cel.value.CelError;
import io.binnacle.cel.value.CelInt;
import io.binnacle.cel.value.CelValue;
import io.binnacle.cel.value.OpaqueValue;
import java.util.Map;
import java.util.function.ToLongFunction;

/// The functions for semantic versions.
public final class SemverLibrary {
  private SemverLibrary() {}

  private static final class SemverValue extends OpaqueValue {
    private final SemanticVersion version;

    private SemverValue(SemanticVersion version) {
      this.version = version;
    }

    @Override
    public String typeName() {
      return "kubernetes.Semver";
    }

    @Override
    protected boolean sameAs(OpaqueValue other) {
      return version.compareTo(((SemverValue) other).version) == 0;
    }

    @Override
    public String toString() {
      return version.toString();
    }
  }

  static void addTo(Map<String, Implementation> functions) {
    functions.put(
        "string_to_semver", new Unary(text -> parse(text.toString(), /* tolerant= */ false)));
    functions.put(
        "string_bool_to_semver",
        new Binary((text, tolerant) -> parse(text.toString(), tolerant == CelBool.TRUE)));
    functions.put(
        "is_semver_string",
        new Unary(
            text ->
                CelBool.of(parse(text.toString(), /* tolerant= */ false) instanceof SemverValue)));
    functions.put(
        "is_semver_string_bool",
        new Binary(
            (text, tolerant) ->
                CelBool.of(
                    parse(text.toString(), tolerant == CelBool.TRUE) instanceof SemverValue)));
    addNumber(functions, "semver_major", SemanticVersion::major);
    addNumber(functions, "semver_minor", SemanticVersion::minor);
    addNumber(functions, "semver_patch", SemanticVersion::patch);
    functions.put("semver_compare_to", new Binary((one, other) -> new CelInt(order(one, other))));
    functions.put(
        "semver_is_greater_than", new Binary((one, other) -> CelBool.of(order(one, other) > 0)));
    functions.put(
        "semver_is_less_than", new Binary((one, other) -> CelBool.of(order(one, other) < 0)));
  }

  private static void addNumber(
      Map<String, Implementation> functions,
      String overload,
      ToLongFunction<SemanticVersion> number) {
    functions.put(
        overload,
        new Unary(value -> new CelInt(number.applyAsLong(((SemverValue) value).version))));
  }

  private static int order(CelValue one, CelValue other) {
    return ((SemverValue) one).version.compareTo(((SemverValue) other).version);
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
