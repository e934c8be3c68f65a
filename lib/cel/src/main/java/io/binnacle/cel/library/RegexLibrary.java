package io.binnacle.cel.library;

import io.binnacle.apimachinery.regex.GoPattern;
import io.binnacle.cel.library.Implementation.Variadic;
import io.binnacle.cel.value.CelBool;
import io.binnacle.cel.value.CelError;
import io.binnacle.cel.value.CelString;
import io.binnacle.cel.value.CelValue;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;

/// The functions that match regular expressions.
public final class RegexLibrary {
  private static final Set<String> FUNCTIONS = Set.of("matches", "find", "findAll");

  private RegexLibrary() {}

  /// Searches a text for a pattern.
  @FunctionalInterface
  private interface Search {
    /// @param args the arguments of the function: the text, the pattern, and possibly the maximum
    ///   number of matches
    CelValue run(GoPattern pattern, CelValue[] args);
  }

  static void addTo(Functions functions) {
    functions.binary("matches", searchFunction("", search("matches")));
    functions.binary("string_find_string", searchFunction("Illegal regex: ", search("find")));
    functions.binary(
        "string_find_all_string", searchFunction("Illegal regex: ", search("findAll")));
    functions.variadic(
        "string_find_all_string_int",
        args -> compileAndSearch("Illegal regex: ", args, search("findAll")));
  }

  /// @param errorPrefix what the error for a malformed pattern begins with
  private static BinaryOperator<CelValue> searchFunction(String errorPrefix, Search search) {
    return (text, pattern) -> compileAndSearch(errorPrefix, new CelValue[] {text, pattern}, search);
  }

  private static CelValue compileAndSearch(String errorPrefix, CelValue[] args, Search search) {
    if (!(args[0] instanceof CelString)) {
      return args[0].unsupported("matches");
    }
    if (!(args[1] instanceof CelString(String pattern))) {
      return CelError.NO_OVERLOAD;
    }
    try {
      return search.run(GoPattern.compile(pattern), args);
    } catch (GoPattern.Malformed malformed) {
      return new CelError(errorPrefix + malformed.getMessage());
    }
  }

  private static Search search(String function) {
    return switch (function) {
      case "matches" -> (pattern, args) -> CelBool.of(pattern.matches(args[0].toString()));
      case "find" ->
          (pattern, args) ->
              pattern.findAll(args[0].toString(), 1).stream()
                  .findFirst()
                  .map(CelString::new)
                  .orElse(CelString.EMPTY);
      default ->
          (pattern, args) ->
              StringLibrary.listOf(
                  pattern.findAll(
                      args[0].toString(),
                      args.length > 2 ? StringLibrary.number(args[2]) : StringLibrary.NO_LIMIT));
    };
  }

  /// Returns the implementation of a function for a constant pattern, which is compiled only once;
  /// empty if the function does not search for a pattern.
  ///
  /// @throws GoPattern.Malformed if the pattern is malformed
  public static Optional<Implementation> withPattern(String function, String pattern)
      throws GoPattern.Malformed {
    if (!FUNCTIONS.contains(function)) {
      return Optional.empty();
    }
    GoPattern compiled = GoPattern.compile(pattern);
    Search search = search(function);
    return Optional.of(
        new Variadic(
            args ->
                args[0] instanceof CelString ? search.run(compiled, args) : CelError.NO_OVERLOAD));
  }
}
