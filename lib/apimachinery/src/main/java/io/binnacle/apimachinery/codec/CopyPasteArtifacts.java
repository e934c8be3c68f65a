package io.binnacle.apimachinery.codec;

import io.binnacle.apimachinery.yaml.Yaml;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// Finds what copying from a web page, or an editor that indents with tabs, leaves in YAML. The
/// parser's errors for it name no cause, and often another line.
final class CopyPasteArtifacts {
  private static final char NO_BREAK_SPACE = '\u00a0';

  private static final Pattern TAB_IN_INDENTATION = Pattern.compile("[ -]*+\\t");

  private CopyPasteArtifacts() {}

  /// Describes the first such line; empty if there is none.
  ///
  /// @param errorLine the line in the parser's message, which shows none for the first line
  static Optional<String> findLeftover(byte[] yaml, int errorLine) {
    String text = Yaml.characters(yaml);
    List<String> lines = text.lines().toList();
    // In other lines, a tab can be valid: in a block scalar, or between brackets.
    int failed = Math.max(errorLine, 1);
    boolean isJson = text.stripLeading().startsWith("{");
    if (!isJson
        && failed <= lines.size()
        && TAB_IN_INDENTATION.matcher(lines.get(failed - 1)).lookingAt()) {
      return Optional.of("line " + failed + " is indented with a tab; YAML allows only spaces");
    }
    for (int i = 0; i < lines.size(); i++) {
      if (lines.get(i).startsWith("```")) {
        return Optional.of("line " + (i + 1) + " is a Markdown code fence");
      }
      if (lines.get(i).indexOf(NO_BREAK_SPACE) >= 0) {
        return Optional.of(
            "line " + (i + 1) + " has a no-break space, which YAML does not treat as whitespace");
      }
    }
    return Optional.empty();
  }
}
