package io.binnacle.dashboard.lists;

import io.binnacle.apimachinery.address.IpAddress;
import io.binnacle.apimachinery.diff.Excerpt;
import io.binnacle.apimachinery.time.GoDuration;
import io.binnacle.dashboard.health.Health;
import io.binnacle.spi.model.Quantity;
import java.time.Instant;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Orders cells by their meaning. Most columns have the type `string`, so the text decides what a
/// cell is: a quantity, a duration, a share such as `1/3`, or words with numbers in them.
///
/// @param text orders keys with equal numbers
record SortKey(Type type, double number, String text) {
  static final SortKey MISSING = new SortKey(Type.MISSING, 0, "");

  /// That of the longest name.
  private static final int MAX_LENGTH = 253;

  /// `5m` is five minutes in one column and five thousandths in another. In this unit, both are the
  /// same number, so a key does not depend on its column.
  private static final double SECONDS_PER_UNIT = 60_000;

  private static final double SECONDS_PER_DAY = 86_400;

  /// kubectl's ages start with years or days, which Go's durations lack.
  private static final Pattern YEARS_OR_DAYS = Pattern.compile("(\\d+(?:\\.\\d+)?)([yd])(.*)");

  private static final Pattern SHARE = Pattern.compile("(\\d+)/(\\d+)");
  private static final Set<String> PLACEHOLDERS =
      Set.of("", "<none>", "<unknown>", "<unset>", "<invalid>", "<pending>");

  /// In ascending order.
  enum Type {
    NUMBER,
    /// The number is a time in seconds, until [#at] makes it a duration.
    AGE,
    TEXT,
    MISSING
  }

  /// Missing values are last in both directions.
  static Comparator<SortKey> order(boolean isDescending) {
    return (one, other) ->
        isDescending && one.type != Type.MISSING && other.type != Type.MISSING
            ? compare(other, one)
            : compare(one, other);
  }

  private static int compare(SortKey one, SortKey other) {
    if (one.type != other.type) {
      return one.type.compareTo(other.type);
    }
    int byNumber = Double.compare(one.number, other.number);
    return byNumber != 0 ? byNumber : one.text.compareTo(other.text);
  }

  static SortKey of(TableCell cell) {
    if (cell.since().isPresent() && cell.text().isEmpty()) {
      return new SortKey(Type.AGE, (double) cell.since().get().getEpochSecond(), "");
    }
    String text = Excerpt.of(cell.text(), MAX_LENGTH);
    if (PLACEHOLDERS.contains(text)) {
      return MISSING;
    }
    Optional<Double> number = numberOf(before(text, " %"));
    if (number.isPresent()) {
      return new SortKey(Type.NUMBER, number.get(), naturalOrder(text));
    }
    // The natural order is right for IPv4, but not for hexadecimal digits.
    Optional<IpAddress> address =
        text.contains(":") ? IpAddress.parse(before(text, "/,")) : Optional.empty();
    return ofName(address.map(ip -> ":" + ip.bits() + " " + text).orElse(text));
  }

  /// For a cell in which `1.10` comes after `1.9`.
  static SortKey ofVersion(TableCell cell) {
    SortKey key = of(cell);
    return key.type == Type.NUMBER ? new SortKey(Type.TEXT, 0, key.text) : key;
  }

  /// For text that is never a quantity, even if it is `5m`.
  static SortKey ofName(String name) {
    return new SortKey(Type.TEXT, 0, naturalOrder(name));
  }

  /// The worst is first.
  static SortKey of(Health health) {
    int rank =
        switch (health.level()) {
          case ERROR -> 0;
          case WARNING -> 1;
          case INFO -> 2;
          case OK -> 3;
        };
    return new SortKey(Type.NUMBER, rank, health.reason());
  }

  /// Makes an age comparable with durations, such as those of running and completed Jobs.
  SortKey at(Instant now) {
    return type == Type.AGE
        ? new SortKey(Type.NUMBER, (now.getEpochSecond() - number) / SECONDS_PER_UNIT, "")
        : this;
  }

  private static String before(String text, String separators) {
    int end = 0;
    while (end < text.length() && separators.indexOf(text.charAt(end)) < 0) {
      end++;
    }
    return text.substring(0, end);
  }

  private static Optional<Double> numberOf(String word) {
    Matcher share = SHARE.matcher(word);
    if (share.matches()) {
      double all = Double.parseDouble(share.group(2));
      // Nothing is lacking in `0/0`.
      return Optional.of(all == 0 ? 1 : Double.parseDouble(share.group(1)) / all);
    }
    return secondsOf(word)
        .map(seconds -> seconds / SECONDS_PER_UNIT)
        .or(() -> Quantity.parse(word).map(quantity -> quantity.amount().doubleValue()));
  }

  private static Optional<Double> secondsOf(String duration) {
    Matcher age = YEARS_OR_DAYS.matcher(duration);
    if (!age.matches()) {
      return GoDuration.parseNonNegative(duration).map(span -> span.toNanos() / 1e9);
    }
    double days = Double.parseDouble(age.group(1)) * (age.group(2).equals("y") ? 365 : 1);
    String rest = age.group(3).isEmpty() ? "0s" : age.group(3);
    return secondsOf(rest).map(seconds -> days * SECONDS_PER_DAY + seconds);
  }

  /// Returns a text that sorts `web-2` before `Web-10`: in lowercase, and with the length of each
  /// number before its digits.
  private static String naturalOrder(String text) {
    String lower = text.toLowerCase(Locale.ROOT);
    StringBuilder key = new StringBuilder();
    int position = 0;
    while (position < lower.length()) {
      if (!isDigit(lower, position)) {
        key.append(lower.charAt(position++));
        continue;
      }
      while (lower.charAt(position) == '0' && isDigit(lower, position + 1)) {
        position++;
      }
      int start = position;
      while (isDigit(lower, position)) {
        position++;
      }
      key.append('0').append((char) (position - start)).append(lower, start, position);
    }
    return key.toString();
  }

  private static boolean isDigit(String text, int position) {
    return position < text.length() && text.charAt(position) >= '0' && text.charAt(position) <= '9';
  }
}
