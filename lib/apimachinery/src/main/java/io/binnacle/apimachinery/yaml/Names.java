package io.binnacle.apimachinery.yaml;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Reads the syntax of anchors, aliases, tags and directives.
final class Names {
  private static final String URI = "[\\w;/?:@&=+$,.!~*'()\\[\\]%-]";
  private static final String HANDLE = "!(?:[\\w-]*+!)?+";

  private static final Pattern ANCHOR = Pattern.compile("[&*]([\\w-]++)");
  private static final Pattern TAG =
      Pattern.compile("!<(" + URI + "++)>|(" + HANDLE + ")(" + URI + "*+)");
  private static final Pattern DIRECTIVE =
      Pattern.compile(
          "%YAML[ \t]++(\\d\\d?+)\\.(\\d\\d?+)|%TAG[ \t]++("
              + HANDLE
              + ")[ \t]++("
              + URI
              + "++)(?!#)");

  private Names() {}

  /// A tag as it is written.
  ///
  /// @param handle such as `!!`; empty if the suffix is the whole tag
  record Tag(String handle, String suffix) {}

  /// A `%YAML` or `%TAG` line.
  ///
  /// @param subject [#VERSION], or the handle that it defines
  /// @param value the version, or the prefix that the handle stands for
  record Directive(String subject, String value) {
    static final String VERSION = "%YAML";
  }

  /// Reads `&name` or `*name`, and returns the name.
  static String anchor(Cursor in) throws YamlSyntaxException {
    MatchResult match = in.take(ANCHOR);
    if (match == null || !(Cursor.endsWord(in.peek()) || in.atAnyOf("?:,]}%@`"))) {
      throw in.malformed("did not find expected alphabetic or numeric character");
    }
    return match.group(1);
  }

  static Tag tag(Cursor in) throws YamlSyntaxException {
    MatchResult match = in.take(TAG);
    if (match != null && Cursor.endsWord(in.peek())) {
      if (match.group(1) != null) {
        return new Tag("", unescape(match.group(1), in));
      }
      if (!match.group(3).isEmpty()) {
        return new Tag(match.group(2), unescape(match.group(3), in));
      }
      if (match.group().equals("!")) {
        return new Tag("", "!");
      }
    }
    throw in.malformed("invalid tag; quote text that starts with '!'");
  }

  static Directive directive(Cursor in) throws YamlSyntaxException {
    MatchResult match = in.take(DIRECTIVE);
    if (match == null || !in.finishLine()) {
      throw in.malformed("invalid directive; expected '%YAML 1.1' or '%TAG !handle! prefix'");
    }
    return match.group(1) == null
        ? new Directive(match.group(3), unescape(match.group(4), in))
        : new Directive(
            Directive.VERSION,
            Integer.parseInt(match.group(1)) + "." + Integer.parseInt(match.group(2)));
  }

  private static String unescape(String uri, Cursor in) throws YamlSyntaxException {
    try {
      String decoded = URLDecoder.decode(uri.replace("+", "%2B"), StandardCharsets.UTF_8);
      if (decoded.indexOf('\uFFFD') < 0) {
        return decoded;
      }
    } catch (IllegalArgumentException _) {
      // Reported below, like escapes that are not UTF-8.
    }
    throw in.malformed("invalid %-escape in a tag");
  }
}
