package io.binnacle.controllers.hollownode.kubelet;

import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The common formats of `printf`, `echo -e` and `date`. Each result is empty for a format that
/// only the real program has. Pure.
final class ShellFormats {
  /// `printf` repeats its format, so a short command could otherwise take all memory.
  private static final int MAX_LENGTH = 1 << 20;

  private static final Pattern ESCAPE = Pattern.compile("(?s)\\\\(.)");
  private static final Pattern ESCAPE_OR_CONVERSION =
      Pattern.compile("(?s)\\\\(.)|%([-0]?)([1-9]\\d{0,2})?(.?)");
  private static final Pattern DATE_FIELD = Pattern.compile("(?s)%(.?)");

  private static final Map<String, String> ESCAPES =
      Map.of("n", "\n", "t", "\t", "r", "\r", "\\", "\\", "\"", "\"");

  /// Java's formatter has the same meaning for these letters.
  private static final String DATE_LETTERS = "AaBbDdFHjMmNRSsTYyz";

  private ShellFormats() {}

  static Optional<String> unescape(String text) {
    return replace(ESCAPE, text, ShellFormats::escaped);
  }

  static Optional<String> printf(String format, List<String> arguments) {
    Queue<String> left = new ArrayDeque<>(arguments);
    StringBuilder out = new StringBuilder();
    int before;
    do {
      before = left.size();
      Optional<String> once =
          replace(
              ESCAPE_OR_CONVERSION,
              format,
              match -> match.group(1) != null ? escaped(match) : converted(match, left));
      if (once.isEmpty() || out.length() + once.get().length() > MAX_LENGTH) {
        return Optional.empty();
      }
      out.append(once.get());
    } while (!left.isEmpty() && left.size() < before);
    return Optional.of(out.toString());
  }

  /// @param argument `+FORMAT`, or an option that stands for one
  static Optional<String> date(String argument, Instant time) {
    String format =
        switch (argument) {
          case "-I", "-Idate", "--iso-8601" -> "+%F";
          case "-Is", "-Iseconds", "--iso-8601=seconds" -> "+%FT%T+00:00";
          case "-R" -> "+%a, %d %b %Y %T %z";
          default -> argument;
        };
    return format.startsWith("+")
        ? replace(DATE_FIELD, format.substring(1), field -> dateField(field.group(1), time))
        : Optional.empty();
  }

  private static Optional<String> dateField(String letter, Instant time) {
    return switch (letter) {
      case "%" -> Optional.of("%");
      case "Z" -> Optional.of("UTC");
      default ->
          Optional.of(letter)
              .filter(known -> !known.isEmpty() && DATE_LETTERS.contains(known))
              .map(known -> String.format(Locale.US, "%t" + known, time.atZone(ZoneOffset.UTC)));
    };
  }

  private static Optional<String> escaped(MatchResult escape) {
    return Optional.ofNullable(ESCAPES.get(escape.group(1)));
  }

  private static Optional<String> converted(MatchResult conversion, Queue<String> arguments) {
    String letter = conversion.group(4);
    if (letter.equals("%")) {
      return Optional.of("%");
    }
    String argument = Objects.requireNonNullElse(arguments.poll(), "");
    Optional<String> text =
        switch (letter) {
          case "s" -> Optional.of(argument);
          case "b" -> unescape(argument);
          // Other programs read a leading zero as octal.
          case "d", "i" ->
              Optional.of(argument.isEmpty() ? "0" : argument)
                  .filter(number -> number.matches("0|-?[1-9]\\d{0,17}"));
          default -> Optional.empty();
        };
    int width = Integer.parseInt(Objects.requireNonNullElse(conversion.group(3), "0"));
    boolean hasZeros = conversion.group(2).equals("0") && "di".contains(letter);
    return text.map(
        value -> {
          String padding = (hasZeros ? "0" : " ").repeat(Math.max(0, width - value.length()));
          if (conversion.group(2).equals("-")) {
            return value + padding;
          }
          return hasZeros && value.startsWith("-")
              ? "-" + padding + value.substring(1)
              : padding + value;
        });
  }

  private static Optional<String> replace(
      Pattern pattern, String text, Function<MatchResult, Optional<String>> replacement) {
    Matcher match = pattern.matcher(text);
    StringBuilder out = new StringBuilder();
    while (match.find()) {
      Optional<String> part = replacement.apply(match);
      if (part.isEmpty() || out.length() > MAX_LENGTH) {
        return Optional.empty();
      }
      match.appendReplacement(out, Matcher.quoteReplacement(part.get()));
    }
    return Optional.of(match.appendTail(out).toString());
  }
}
