package io.binnacle.compatibility;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/// A code block of a Markdown page, indented or fenced.
///
/// @param page the name of the file, without `.md`
/// @param section the anchor of the heading above it
/// @param text without its indentation and fences
record CodeBlock(String page, String section, String text) {
  private static final String FENCE = "```";
  private static final String INDENTATION = "    ";

  /// The blocks of a page, in their order.
  static List<CodeBlock> of(Path file) throws IOException {
    String page = file.getFileName().toString().replaceFirst("\\.md$", "");
    List<String> lines = Files.readAllLines(file);
    List<CodeBlock> blocks = new ArrayList<>();
    String section = "";
    int next = 0;
    while (next < lines.size()) {
      int first = next++;
      String line = lines.get(first);
      if (line.startsWith("#")) {
        section = anchor(line);
      } else if (line.strip().startsWith(FENCE)) {
        int end = find(lines, next, each -> each.strip().equals(FENCE));
        blocks.add(new CodeBlock(page, section, text(lines.subList(next, end))));
        next = end + 1;
      } else if (line.startsWith(INDENTATION) && (first == 0 || lines.get(first - 1).isBlank())) {
        next = find(lines, next, each -> !each.isBlank() && !each.startsWith(INDENTATION));
        blocks.add(new CodeBlock(page, section, text(lines.subList(first, next))));
      }
    }
    return blocks;
  }

  private static int find(List<String> lines, int from, Predicate<String> wanted) {
    int index = from;
    while (index < lines.size() && !wanted.test(lines.get(index))) {
      index++;
    }
    return index;
  }

  private static String text(List<String> lines) {
    return String.join("\n", lines).stripTrailing().stripIndent() + "\n";
  }

  private static String anchor(String heading) {
    return heading.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9 -]", "").strip().replace(' ', '-');
  }
}
