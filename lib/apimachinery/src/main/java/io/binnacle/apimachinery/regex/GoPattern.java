package io.binnacle.apimachinery.regex;

import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// A regular expression with the syntax, the matches and the error messages of Go's package
/// `regexp`. Matching takes time linear in the length of the text. Compiled patterns are cached,
/// since the schemas of custom resources use the same ones for every object. Immutable and
/// thread-safe.
public final class GoPattern {
  /// An escape, with the name of its Unicode class if it has one.
  private static final Pattern ESCAPE = Pattern.compile("\\\\(?:[pP]\\{\\^?([\\w -]{1,64})}|.)");

  private static final int MAX_CACHED_PATTERNS = 500;

  /// Longer patterns are compiled each time, so that clients cannot fill the memory.
  private static final int MAX_CACHED_LENGTH = 1000;

  private static final int MAX_CACHED_INSTRUCTIONS = 10_000;

  private static final Map<String, Compiled> CACHE = new ConcurrentHashMap<>();

  private final Program program;

  /// A pattern, or the error of compiling it.
  private sealed interface Compiled {
    record Valid(GoPattern pattern) implements Compiled {}

    record Invalid(String error) implements Compiled {}
  }

  /// Thrown when a text is not a regular expression.
  public static final class Malformed extends Exception {
    private static final long serialVersionUID = 1;

    private Malformed(String message) {
      super(message);
    }

    Malformed(String problem, String excerpt) {
      this("error parsing regexp: " + problem + ": `" + excerpt + "`");
    }
  }

  private GoPattern(Program program) {
    this.program = program;
  }

  /// Compiles a pattern.
  ///
  /// @throws Malformed with the error of `regexp.Compile`, e.g. ``error parsing regexp: missing
  ///   closing ]: `[a` ``
  public static GoPattern compile(String pattern) throws Malformed {
    return switch (compileCached(pattern)) {
      case Compiled.Valid(GoPattern valid) -> valid;
      case Compiled.Invalid(String error) -> throw new Malformed(error);
    };
  }

  /// Returns the error of `regexp.Compile`; empty for a valid pattern.
  public static Optional<String> error(String pattern) {
    return compileCached(pattern) instanceof Compiled.Invalid(String error)
        ? Optional.of(error)
        : Optional.empty();
  }

  /// Returns the first class in a pattern that names a script of several words, such as
  /// `\p{Old_Italic}`. Go rejects these since 1.25.
  public static Optional<String> scriptOfSeveralWords(String pattern) {
    return ESCAPE
        .matcher(pattern)
        .results()
        .filter(escape -> escape.group(1) != null)
        .filter(escape -> NamedClasses.isScriptOfSeveralWords(escape.group(1)))
        .map(MatchResult::group)
        .findFirst();
  }

  /// Returns whether a pattern matches any part of a text, as `regexp.MatchString`. A malformed one
  /// matches nothing.
  public static boolean matchString(String pattern, String text) {
    return compileCached(pattern) instanceof Compiled.Valid(GoPattern valid) && valid.matches(text);
  }

  /// Returns a compiled pattern from the cache; compiles it first if it is not there.
  private static Compiled compileCached(String pattern) {
    Compiled cached = CACHE.get(pattern);
    if (cached != null) {
      return cached;
    }
    Compiled compiled;
    try {
      compiled = new Compiled.Valid(new GoPattern(PatternParser.compile(pattern)));
    } catch (Malformed malformed) {
      compiled = new Compiled.Invalid(String.valueOf(malformed.getMessage()));
    }
    boolean isLarge =
        compiled instanceof Compiled.Valid(GoPattern valid)
            && valid.program.size() > MAX_CACHED_INSTRUCTIONS;
    if (pattern.length() <= MAX_CACHED_LENGTH && !isLarge) {
      if (CACHE.size() >= MAX_CACHED_PATTERNS) {
        CACHE.clear();
      }
      CACHE.put(pattern, compiled);
    }
    return compiled;
  }

  /// Returns whether the pattern matches any part of a text.
  public boolean matches(String text) {
    return new PikeVm(program, text).hasMatch();
  }

  /// Returns the parts of a text that match, from left to right. An empty match directly after
  /// another match does not count.
  ///
  /// @param limit the maximum number of parts; negative for all
  public List<String> findAll(String text, long limit) {
    List<String> found = new ArrayList<>();
    PikeVm search = new PikeVm(program, text);
    while (found.size() != limit && (found.isEmpty() ? search.find(0) : findNext(search, text))) {
      found.add(text.substring(search.start(), search.end()));
    }
    return found;
  }

  /// Moves a search from one match to the next, which must end later.
  private static boolean findNext(PikeVm search, String text) {
    int end = search.end();
    if (end == text.length()) {
      return false;
    }
    // After an empty match, a search from the same position would find it again.
    if (search.start() < end) {
      boolean isFound = search.find(end);
      if (!isFound || search.end() > end) {
        return isFound;
      }
    }
    return search.find(text.offsetByCodePoints(end, 1));
  }
}
