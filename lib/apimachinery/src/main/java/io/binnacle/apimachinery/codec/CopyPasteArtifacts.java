package io.binnacle.apimachinery.codec;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/// Finds what copying from a web page leaves in YAML. The parser's errors for it name no cause, and
/// often another line.
final class CopyPasteArtifacts {
  private static final char NO_BREAK_SPACE = '\u00a0';

  private CopyPasteArtifacts() {}

  /// Describes the first such line; empty if there is none.
  static Optional<String> findLeftover(byte[] yaml) {
    boolean isUtf16 = yaml.length > 0 && (yaml[0] == (byte) 0xff || yaml[0] == (byte) 0xfe);
    String text = new String(yaml, isUtf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8);
    List<String> lines = text.replace("\uFEFF", "").lines().toList();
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
