package io.binnacle.auth.token;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Recognizes the header of a [UserFile]. The methods take the columns of a line.
final class ColumnTitles {
  private static final Pattern SECRET =
      Pattern.compile(
          "(bearer|api|access|auth|static)?(token|key)s?|passw(or)?ds?|pwd?|pass|secrets?|credentials?");
  private static final Pattern PART_OF_SECRET =
      Pattern.compile(".*(token|key|pass|pwd|secret|credential).*");
  private static final Pattern USER = Pattern.compile("(user)?names?|users?|login|account|email");
  private static final Pattern UID = Pattern.compile("(user)?u?u?ids?");
  private static final Pattern GROUPS = Pattern.compile("(user)?group(name)?s?(optional)?");
  private static final List<Pattern> ORDER = List.of(SECRET, USER, UID, GROUPS);

  private ColumnTitles() {}

  /// Test users have names such as `user`, so such a title counts only where the secret is. One
  /// known title is enough among plain words, which may be titles in another language.
  static boolean looksLikeHeader(List<String> columns) {
    boolean namesSecret = columns.stream().anyMatch(column -> is(SECRET, column));
    if (columns.stream().filter(ColumnTitles::isTitle).count() >= 2
        && (namesSecret || isTitle(columns.getFirst()) || is(PART_OF_SECRET, columns.getFirst()))) {
      return !isNumber(columns.get(2));
    }
    List<String> required = columns.subList(0, 3);
    return (namesSecret || columns.stream().anyMatch(column -> is(UID, column)))
        && required.stream().allMatch(column -> column.matches("[\\p{L} ]+"))
        && required.stream().distinct().count() == required.size();
  }

  static boolean areOnlyTitles(List<String> columns) {
    return columns.stream().allMatch(column -> column.isBlank() || isTitle(column));
  }

  /// Columns after the groups are ignored, whatever their titles are.
  static boolean areInOrder(List<String> columns) {
    return IntStream.range(0, Math.min(columns.size(), ORDER.size()))
        .allMatch(i -> is(ORDER.get(i), columns.get(i)) || (i == 3 && columns.get(i).isBlank()));
  }

  private static boolean isNumber(String column) {
    return column.matches("\\d+");
  }

  private static boolean isTitle(String column) {
    return ORDER.stream().anyMatch(title -> is(title, column));
  }

  private static boolean is(Pattern title, String column) {
    return title.matcher(column.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\d]", "")).matches();
  }
}
