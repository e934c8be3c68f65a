package io.binnacle.compatibility;

import io.binnacle.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A Markdown file, split at its headings.
///
/// @param sections never empty; the first one has the text before the title
record MarkdownPage(Path file, List<Section> sections) {
  private static final String FENCE = "```";
  private static final Pattern HEADING = Pattern.compile("#{1,6} .*");

  /// @param prose the text outside of code blocks
  record Section(String heading, String prose, List<CodeBlock> blocks) {
    /// Returns the anchor that GitHub and the documentation site give the heading.
    String anchor() {
      return heading.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").strip().replace(' ', '-');
    }
  }

  /// @param text without its fences and indentation
  record CodeBlock(String language, String text) {}

  static MarkdownPage read(Path file) throws IOException {
    List<Section> sections = new ArrayList<>();
    String heading = "";
    var prose = new StringBuilder();
    List<CodeBlock> blocks = new ArrayList<>();
    var lines = Files.readAllLines(file).iterator();
    while (lines.hasNext()) {
      String line = lines.next();
      if (HEADING.matcher(line).matches()) {
        sections.add(new Section(heading, prose.toString(), List.copyOf(blocks)));
        heading = line;
        prose.setLength(0);
        blocks.clear();
      } else if (line.strip().startsWith(FENCE)) {
        List<String> code = new ArrayList<>();
        for (String next = lines.next(); !next.strip().equals(FENCE); next = lines.next()) {
          code.add(next);
        }
        String language = line.strip().substring(FENCE.length());
        blocks.add(new CodeBlock(language, String.join("\n", code).stripIndent() + "\n"));
      } else {
        prose.append(line).append('\n');
      }
    }
    sections.add(new Section(heading, prose.toString(), List.copyOf(blocks)));
    return new MarkdownPage(file, List.copyOf(sections));
  }

  /// Reads all pages below `docs/`.
  static List<MarkdownPage> documentation() throws IOException {
    List<MarkdownPage> pages = new ArrayList<>();
    try (Stream<Path> files = Files.walk(Checkout.resolve("docs"))) {
      for (Path file : files.filter(each -> each.toString().endsWith(".md")).toList()) {
        pages.add(read(file));
      }
    }
    return pages;
  }

  /// Returns the name that scripts use for a page: its path below `docs/`, without `.md`.
  String name() {
    return Checkout.resolve("docs").relativize(file).toString().replaceFirst("\\.md$", "");
  }

  List<CodeBlock> blocks() {
    return sections.stream().flatMap(section -> section.blocks().stream()).toList();
  }
}
