package io.binnacle.auth.token;

import io.binnacle.files.TextFile;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.UserInfo;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/// Reads a file with lines of `token,user,uid,"group1,group2"`, written by hand or by a
/// spreadsheet; the first column may also have passwords. As in kube-apiserver, the position of a
/// column decides its meaning. A line that could grant access that its author did not intend is an
/// error, and one that could grant less gets a warning.
final class UserFile {
  private static final Pattern EDGES =
      Pattern.compile("^%1$s++|(?<!%1$s)%1$s++$".formatted("[\\s\\p{Z}\\p{Cf}]"));
  private static final int MIN_COLUMNS = 3;
  private static final int GROUPS_COLUMN = 3;
  private static final String TYPOGRAPHIC_QUOTES = "\u201C\u201D\u201E\u00AB\u00BB";

  private final Path file;
  private final Secret secret;
  private final Consumer<String> warnings;

  /// @param secret whether the first column contains tokens or passwords
  /// @param warnings receives the warnings
  UserFile(Path file, Secret secret, Consumer<String> warnings) {
    this.file = file;
    this.secret = secret;
    this.warnings = warnings;
  }

  Path file() {
    return file;
  }

  /// The credentials in the first column.
  enum Secret {
    /// Each token may occur only once; a user may have several.
    TOKEN,
    /// Each user may occur only once.
    PASSWORD;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// A line of the file.
  record Entry(String secret, UserInfo user) {
    /// Omits the secret, so that it does not reach a log.
    @Override
    public String toString() {
      return "Entry[" + user.name() + "]";
    }
  }

  /// Returns the entries of the file.
  ///
  /// @throws SpiException with the file, the line and what is expected there, but never a secret
  List<Entry> read() throws SpiException {
    List<Entry> entries = new ArrayList<>();
    Set<String> seen = new HashSet<>();
    int lineNumber = 0;
    for (String line : TextFile.read(file).split("\\r\\n|\\r|\\n", -1)) {
      lineNumber++;
      if (line.stripLeading().startsWith("#")) {
        checkComment(line.stripLeading().substring(1), lineNumber);
        continue;
      }
      List<String> columns = splitColumns(line, lineNumber);
      if (columns.stream().allMatch(String::isEmpty) || isHeader(columns, lineNumber)) {
        continue;
      }
      check(columns, line, lineNumber);
      boolean isNew = seen.add(columns.get(secret == Secret.TOKEN ? 0 : 1));
      if (!isNew) {
        throw invalid(lineNumber, "duplicate " + (secret == Secret.TOKEN ? "token" : "user"));
      }
      entries.add(new Entry(columns.getFirst(), user(columns)));
    }
    if (entries.isEmpty()) {
      warnings.accept(file + ": contains no " + secret + "s");
    }
    return entries;
  }

  private SpiException invalid(int lineNumber, String reason) {
    return SpiException.misconfigured(file + ":" + lineNumber + ": " + reason);
  }

  private void warn(int lineNumber, String problem) {
    warnings.accept(file + ":" + lineNumber + ": " + problem);
  }

  /// Authors trust a header in a comment as much as any other.
  private void checkComment(String comment, int lineNumber) throws SpiException {
    List<String> columns = List.of(comment.split(",", -1));
    boolean isHeader = ColumnTitles.areOnlyTitles(columns) && isHeader(columns, lineNumber);
    if (columns.size() >= MIN_COLUMNS && !isHeader) {
      warn(lineNumber, "is a comment; to begin a " + secret + " with #, put it in quotation marks");
    }
  }

  /// A header must not define a user, because anyone could guess its words.
  ///
  /// @throws SpiException if the lines below it may have their columns in another order
  private boolean isHeader(List<String> columns, int lineNumber) throws SpiException {
    if (columns.size() < MIN_COLUMNS || !ColumnTitles.looksLikeHeader(columns)) {
      return false;
    }
    if (!ColumnTitles.areInOrder(columns)) {
      throw invalid(
          lineNumber,
          "looks like a header, but the columns must be %s,user,uid,groups; put them in that order, and use these titles or none. If the line is a user, give it a number as its uid"
              .formatted(secret));
    }
    return true;
  }

  private void check(List<String> columns, String line, int lineNumber) throws SpiException {
    if (columns.size() < MIN_COLUMNS) {
      throw invalid(
          lineNumber, "a line needs at least " + secret + ", user and uid" + separatorHint(line));
    }
    if (columns.getFirst().isEmpty()) {
      throw invalid(lineNumber, "the " + secret + " is empty");
    }
    if (columns.get(1).isEmpty()) {
      throw invalid(lineNumber, "the user is empty");
    }
    if (secret == Secret.TOKEN && columns.getFirst().matches(".*(;.*;|\\t).*")) {
      throw invalid(lineNumber, "the columns must be separated by commas");
    }
    if (columns.getFirst().chars().filter(letter -> letter == ';').count() >= 2) {
      warn(lineNumber, "has a password with semicolons in it; the columns are separated by commas");
    }
    if (columns.stream().skip(GROUPS_COLUMN + 1).anyMatch(column -> !column.isEmpty())) {
      warn(
          lineNumber,
          "has more than four columns, and the extra ones are ignored; put multiple groups in one"
              + " quoted column, such as \"group1,group2\"");
    }
    if (columns.stream()
        .anyMatch(
            column -> !column.isEmpty() && TYPOGRAPHIC_QUOTES.indexOf(column.charAt(0)) >= 0)) {
      warn(
          lineNumber,
          "has typographic quotation marks, which do not quote a column; write \" instead");
    }
  }

  private static String separatorHint(String line) {
    String separator =
        line.indexOf(';') >= 0 ? "semicolons" : line.indexOf('\t') >= 0 ? "tabs" : "";
    return separator.isEmpty() ? "" : ", separated by commas and not by " + separator;
  }

  private static UserInfo user(List<String> columns) {
    List<String> groups = new ArrayList<>();
    if (columns.size() > GROUPS_COLUMN) {
      for (String group : columns.get(GROUPS_COLUMN).split(",", -1)) {
        if (!trimmed(group).isEmpty()) {
          groups.add(trimmed(group));
        }
      }
    }
    return new UserInfo(columns.get(1), columns.get(2), groups, Map.of());
  }

  /// Splits a line of comma-separated values into its columns, and removes the quotes of quoted
  /// ones.
  private List<String> splitColumns(String line, int lineNumber) throws SpiException {
    List<String> columns = new ArrayList<>();
    StringBuilder column = new StringBuilder();
    boolean quoted = false;
    for (int i = 0; i < line.length(); i++) {
      char c = line.charAt(i);
      if (c == '"') {
        boolean doubled = quoted && i + 1 < line.length() && line.charAt(i + 1) == '"';
        if (doubled) {
          column.append('"');
          i++;
        } else {
          quoted = !quoted;
        }
      } else if (c == ',' && !quoted) {
        columns.add(trimmed(column.toString()));
        column.setLength(0);
      } else {
        column.append(c);
      }
    }
    if (quoted) {
      throw invalid(lineNumber, "a quotation mark is not closed");
    }
    columns.add(trimmed(column.toString()));
    return columns;
  }

  /// Removes white space and invisible characters at both ends.
  private static String trimmed(String text) {
    return EDGES.matcher(text).replaceAll("");
  }
}
