package io.binnacle.settings;

import io.binnacle.apimachinery.time.ConfigDuration;
import io.binnacle.settings.Setting.Kind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/// The values that a [Setting] takes.
///
/// @param label the placeholder for the value in `--help`
/// @param defaultValue empty for none
/// @param <T> the type that [#parse] returns for the kind
record SettingType<T>(Kind kind, String label, String defaultValue, List<Rule<T>> rules) {
  static final SettingType<Path> FILE = of(Kind.PATH, "FILE");
  static final SettingType<Path> DIR = of(Kind.PATH, "DIR");
  static final SettingType<String> ADDRESS = of(Kind.HOST, "ADDRESS");
  static final SettingType<List<String>> HOSTS = of(Kind.HOSTS, "NAMES");
  static final SettingType<List<String>> NAMES = list("NAMES");
  static final SettingType<Integer> PORT = of(Kind.PORT, "PORT");
  static final SettingType<Boolean> BOOLEAN = of(Kind.BOOLEAN, "");
  static final SettingType<Boolean> ON = BOOLEAN.orElse("true");
  static final SettingType<Boolean> OFF = BOOLEAN.orElse("false");
  static final SettingType<List<String>> SERVICE_RANGES = of(Kind.CIDR, "CIDR[,CIDR]");
  static final SettingType<String> LEVEL = of(Kind.LEVEL, "LEVEL");
  static final SettingType<String> LOG_FORMAT = of(Kind.LOG_FORMAT, "FORMAT");
  static final SettingType<Duration> DURATION = of(Kind.DURATION, "DURATION");
  static final SettingType<Duration> DURATION_FROM_ZERO = of(Kind.DURATION_FROM_ZERO, "DURATION");
  static final SettingType<Long> BYTES = of(Kind.BYTES, "BYTES");
  static final SettingType<Long> SECONDS = of(Kind.SECONDS, "SECONDS");
  static final SettingType<Double> RATE = of(Kind.RATE, "RATE");

  /// @param message the error, in which `{}` stands for the text of the value
  record Rule<T>(BiPredicate<T, Configuration> isValid, String message) {}

  static SettingType<String> text(String label) {
    return of(Kind.TEXT, label);
  }

  static SettingType<String> oneOf(String label, String... choices) {
    return text(label)
        .expecting(List.of(choices)::contains, "one of " + String.join(", ", choices));
  }

  static SettingType<List<String>> list(String label) {
    return of(Kind.LIST, label);
  }

  static SettingType<List<String>> repeated(String label) {
    return of(Kind.REPEATED, label);
  }

  static SettingType<Integer> count(String label) {
    return of(Kind.COUNT, label);
  }

  static SettingType<Integer> number(String label) {
    return of(Kind.NUMBER, label);
  }

  private static <T> SettingType<T> of(Kind kind, String label) {
    return new SettingType<>(kind, label, "", List.of());
  }

  SettingType<T> orElse(String text) {
    return new SettingType<>(kind, label, text, rules);
  }

  SettingType<T> checking(Predicate<T> isValid, String message) {
    return with(new Rule<>((value, _) -> isValid.test(value), message));
  }

  SettingType<T> expecting(Predicate<T> isValid, String expected) {
    return checking(isValid, "\"{}\" is not " + expected);
  }

  SettingType<T> with(Rule<T> rule) {
    List<Rule<T>> all = new ArrayList<>(rules);
    all.add(rule);
    return new SettingType<>(kind, label, defaultValue, List.copyOf(all));
  }

  /// Converts a text that has the syntax of the kind. A function in each type would need no cast,
  /// but every command would link all of them at startup.
  @SuppressWarnings("unchecked")
  T parse(String text) {
    Object value =
        switch (kind) {
          case TEXT, HOST, LEVEL, LOG_FORMAT -> text;
          case HOSTS, LIST, REPEATED, CIDR -> kind.split(text);
          case PATH -> Path.of(text);
          case BOOLEAN -> Boolean.valueOf(text);
          case PORT, COUNT, NUMBER -> Integer.valueOf(text);
          case SECONDS -> Long.valueOf(text);
          case RATE -> Double.valueOf(text);
          case BYTES -> ByteCount.parse(text).orElseThrow();
          case DURATION, DURATION_FROM_ZERO -> ConfigDuration.parse(text).orElseThrow();
        };
    return (T) value;
  }
}
