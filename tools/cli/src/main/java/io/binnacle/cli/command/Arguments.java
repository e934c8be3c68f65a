package io.binnacle.cli.command;

import io.binnacle.apimachinery.time.ConfigDuration;
import io.binnacle.files.PathParser;
import io.binnacle.kernel.plugin.ConfigurationException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The values of a command's own [Parameter]s.
///
/// @param values the values, or defaults, by parameter name
/// @param explicitFlags the names of the flags that the command line contains, even if their values
///   equal the defaults
public record Arguments(Map<String, String> values, Set<String> explicitFlags) {
  /// Joins the words of [Parameter#remainingWords]. No word of a command line can contain it.
  public static final String WORD_SEPARATOR = "\0";

  public Arguments {
    values = Map.copyOf(values);
    explicitFlags = Set.copyOf(explicitFlags);
  }

  /// The value of a parameter, or its default.
  public String get(String name) {
    String value = values.get(name);
    if (value == null) {
      throw new IllegalArgumentException("the command has no parameter " + name);
    }
    return value;
  }

  public boolean isGiven(String flag) {
    return explicitFlags.contains(flag);
  }

  /// @param example a valid value, for the error
  public Duration duration(String name, Predicate<Duration> isAllowed, String example)
      throws ConfigurationException {
    String problem = "\"" + get(name) + "\" is not a duration such as " + example;
    return ConfigDuration.parse(get(name))
        .filter(isAllowed)
        .orElseThrow(() -> new ConfigurationException(name, problem));
  }

  /// Returns the value of a toggle.
  ///
  /// @throws ConfigurationException when the value is not a boolean
  public boolean isTrue(String name) throws ConfigurationException {
    if (!List.of("true", "false").contains(get(name))) {
      throw new ConfigurationException(name, "\"" + get(name) + "\" is not true or false");
    }
    return Boolean.parseBoolean(get(name));
  }

  /// Returns the values of a flag that may be given several times; a comma separates them too.
  public List<String> list(String name) {
    return Stream.of(get(name).split(",", -1))
        .map(String::strip)
        .filter(value -> !value.isEmpty())
        .toList();
  }

  /// Returns the words of [Parameter#remainingWords] or [Parameter#oneOrMore].
  public List<String> words(String name) {
    return values.containsKey(name) ? List.of(get(name).split(WORD_SEPARATOR, -1)) : List.of();
  }

  /// Returns the value of a parameter as a path.
  ///
  /// @throws ConfigurationException when no file can have that name
  public Path path(String name) throws ConfigurationException {
    return parsePath(name, get(name));
  }

  /// As [#path], for one of several values.
  public static Path parsePath(String name, String value) throws ConfigurationException {
    try {
      return PathParser.parse(value);
    } catch (IllegalArgumentException e) {
      throw new ConfigurationException(name, String.valueOf(e.getMessage()));
    }
  }
}
