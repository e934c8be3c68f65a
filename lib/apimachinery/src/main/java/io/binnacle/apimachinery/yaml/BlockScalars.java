package io.binnacle.apimachinery.yaml;

import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Reads literal (`|`) and folded (`>`) scalars.
final class BlockScalars {
  private static final Pattern HEADER = Pattern.compile("[|>](?:[+-][1-9]?|[1-9][+-]?)?");

  private BlockScalars() {}

  /// Reads a scalar from its header to the first line that is indented less than its text.
  ///
  /// @param indent the column of the enclosing block collection; -1 if there is none
  static String read(Cursor in, int indent) throws YamlSyntaxException {
    MatchResult match = in.take(HEADER);
    if (match == null || !in.finishLine()) {
      throw in.malformed("did not find expected comment or line break");
    }
    if (in.peek() != Cursor.END) {
      in.takeBreak();
    }
    String header = match.group();
    int digit = header.chars().filter(Character::isDigit).findAny().orElse(0);
    int margin = digit == 0 ? detectMargin(in, indent) : Math.max(indent, 0) + digit - '0';

    StringBuilder text = new StringBuilder();
    StringBuilder breaks = new StringBuilder();
    boolean followsProse = false;
    while (nextTextLine(in, margin, breaks)) {
      boolean isProse = header.startsWith(">") && !Cursor.isBlank(in.peek());
      text.append(followsProse && isProse ? FlowScalars.fold(breaks) : breaks);
      breaks.setLength(0);
      followsProse = isProse;
      int start = in.offset();
      in.skipToLineEnd();
      text.append(in.textFrom(start));
    }
    if (header.contains("+")) {
      text.append(breaks);
    } else if (!header.contains("-") && !text.isEmpty() && !breaks.isEmpty()) {
      text.append(breaks.charAt(0));
    }
    return text.toString();
  }

  /// Returns the deepest indentation up to the first line with text, without moving the cursor.
  private static int detectMargin(Cursor in, int indent) throws YamlSyntaxException {
    Cursor.Mark start = in.mark();
    int margin = Math.max(indent, 0) + 1;
    while (true) {
      skipIndentation(in, Integer.MAX_VALUE);
      margin = Math.max(margin, in.column());
      if (!Cursor.isBreak(in.peek())) {
        in.reset(start);
        return margin;
      }
      in.takeBreak();
    }
  }

  /// Moves to the next text and collects the line breaks on the way. Returns whether that text
  /// belongs to the scalar.
  private static boolean nextTextLine(Cursor in, int margin, StringBuilder breaks)
      throws YamlSyntaxException {
    skipIndentation(in, margin);
    while (Cursor.isBreak(in.peek())) {
      breaks.append(in.takeBreak());
      skipIndentation(in, margin);
    }
    return in.column() == margin && in.peek() != Cursor.END;
  }

  private static void skipIndentation(Cursor in, int margin) throws YamlSyntaxException {
    while (in.column() < margin && Cursor.isBlank(in.peek())) {
      if (!in.take(' ')) {
        throw in.malformed("found a tab character where an indentation space is expected");
      }
    }
  }
}
