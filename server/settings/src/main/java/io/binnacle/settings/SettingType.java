package io.binnacle.settings;

import io.binnacle.apimachinery.time.ConfigDuration;
import io.binnacle.settings.Setting.Kind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// The values that a [Setting] takes.
///
/// @param label the placeholder for the value in `--help`
/// @param defaultValue empty for none
/// @param parser converts a text that has the syntax of the kind
record SettingType<T>(
    Kind kind, String label, String defaultValue, Function<String, T> parser, List<Rule<T>> rules) {
  static final SettingType<Path> FILE = of(Kind.PATH, "FILE", Path::of);
  static final SettingType<Path> DIR = of(Kind.PATH, "DIR", Path::of);
  static final SettingType<String> ADDRESS = of(Kind.HOST, "ADDRESS", Function.identity());
  static final SettingType<List<String>> HOSTS = of(Kind.HOSTS, "NAMES", Kind.HOSTS::split);
  static final SettingType<List<String>> NAMES = list("NAMES");
  static final SettingType<Integer> PORT = of(Kind.PORT, "PORT", Integer::valueOf);
  static final SettingType<Boolean> BOOLEAN = of(Kind.BOOLEAN, "", Boolean::valueOf);
  static final SettingType<Boolean> ON = BOOLEAN.orElse("true");
  static final SettingType<Boolean> OFF = BOOLEAN.orElse("false");
  static final SettingType<List<String>> SERVICE_RANGES =
      of(Kind.CIDR, "CIDR[,CIDR]", Kind.CIDR::split);
  static final SettingType<String> LEVEL = of(Kind.LEVEL, "LEVEL", Function.identity());
  static final SettingType<String> LOG_FORMAT = of(Kind.LOG_FORMAT, "FORMAT", Function.identity());
  static final SettingType<Duration> DURATION = duration(Kind.DURATION);
  static final SettingType<Duration> DURATION_FROM_ZERO = duration(Kind.DURATION_FROM_ZERO);
  static final SettingType<Long> BYTES =
      of(Kind.BYTES, "BYTES", text -> ByteCount.parse(text).orElseThrow());
  static final SettingType<Long> SECONDS = of(Kind.SECONDS, "SECONDS", Long::valueOf);
  static final SettingType<Double> RATE = of(Kind.RATE, "RATE", Double::valueOf);

  /// @param message returns the error for the text of a value that is not valid
  record Rule<T>(BiPredicate<T, Configuration> isValid, UnaryOperator<String> message) {}

  static SettingType<String> text(String label) {
    return of(Kind.TEXT, label, Function.identity());
  }

  static SettingType<String> oneOf(String label, String... choices) {
    return text(label)
        .expecting(List.of(choices)::contains, "one of " + String.join(", ", choices));
  }

  static SettingType<List<String>> list(String label) {
    return of(Kind.LIST, label, Kind.LIST::split);
  }

  static SettingType<List<String>> repeated(String label) {
    return of(Kind.REPEATED, label, Kind.REPEATED::split);
  }

  static SettingType<Integer> count(String label) {
    return of(Kind.COUNT, label, Integer::valueOf);
  }

  static SettingType<Integer> number(String label) {
    return of(Kind.NUMBER, label, Integer::valueOf);
  }

  private static SettingType<Duration> duration(Kind kind) {
    return of(kind, "DURATION", text -> ConfigDuration.parse(text).orElseThrow());
  }

  private static <T> SettingType<T> of(Kind kind, String label, Function<String, T> parser) {
    return new SettingType<>(kind, label, "", parser, List.of());
  }

  SettingType<T> orElse(String text) {
    return new SettingType<>(kind, label, text, parser, rules);
  }

  SettingType<T> expecting(Predicate<T> isValid, String expected) {
    return with((value, _) -> isValid.test(value), text -> "\"" + text + "\" is not " + expected);
  }

  SettingType<T> with(BiPredicate<T, Configuration> isValid, UnaryOperator<String> message) {
    List<Rule<T>> all =
        Stream.concat(rules.stream(), Stream.of(new Rule<>(isValid, message))).toList();
    return new SettingType<>(kind, label, defaultValue, parser, all);
  }
}
