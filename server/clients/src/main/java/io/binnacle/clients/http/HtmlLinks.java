package io.binnacle.clients.http;

import static java.util.Map.entry;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The HTML attributes whose links kube-apiserver's proxy rewrites, and the escaping of their
/// values.
final class HtmlLinks {
  private static final Map<String, Set<String>> ATTRIBUTES =
      Map.ofEntries(
          entry("a", Set.of("href")),
          entry("applet", Set.of("codebase")),
          entry("area", Set.of("href")),
          entry("audio", Set.of("src")),
          entry("base", Set.of("href")),
          entry("blockquote", Set.of("cite")),
          entry("body", Set.of("background")),
          entry("button", Set.of("formaction")),
          entry("command", Set.of("icon")),
          entry("del", Set.of("cite")),
          entry("embed", Set.of("src")),
          entry("form", Set.of("action")),
          entry("frame", Set.of("longdesc", "src")),
          entry("head", Set.of("profile")),
          entry("html", Set.of("manifest")),
          entry("iframe", Set.of("longdesc", "src")),
          entry("img", Set.of("longdesc", "src", "usemap")),
          entry("input", Set.of("src", "usemap", "formaction")),
          entry("ins", Set.of("cite")),
          entry("link", Set.of("href")),
          entry("object", Set.of("classid", "codebase", "data", "usemap")),
          entry("q", Set.of("cite")),
          entry("script", Set.of("src")),
          entry("source", Set.of("src")),
          entry("video", Set.of("poster", "src")));

  /// Template engines write slashes as character references. Other named references stay as they
  /// are, which is why an `&` is never escaped again.
  private static final Pattern REFERENCE =
      Pattern.compile("&#0*([0-9]{1,7});|&#[xX]0*(\\p{XDigit}{1,6});|&sol;");

  /// The characters that could end a quoted or unquoted value.
  private static final Pattern DELIMITER = Pattern.compile("[\"'<> ]");

  private HtmlLinks() {}

  /// Both names must be in lowercase.
  static boolean isLink(String tag, String attribute) {
    return ATTRIBUTES.getOrDefault(tag, Set.of()).contains(attribute);
  }

  /// Rewrites an attribute's value as it appears in the page, with one character for each byte.
  static String rewrite(String value, UnaryOperator<String> rewriter) {
    String link = REFERENCE.matcher(value).replaceAll(m -> Matcher.quoteReplacement(decode(m)));
    String rewritten = rewriter.apply(link);
    return rewritten.equals(link)
        ? value
        : DELIMITER.matcher(rewritten).replaceAll(m -> "&#" + (int) m.group().charAt(0) + ";");
  }

  private static String decode(MatchResult reference) {
    String decimal = reference.group(1);
    String hexadecimal = reference.group(2);
    if (decimal == null && hexadecimal == null) {
      return "/";
    }
    int code = decimal != null ? Integer.parseInt(decimal) : Integer.parseInt(hexadecimal, 16);
    if (code == '&') {
      return "&amp;";
    }
    String text = Character.toString(Character.isValidCodePoint(code) ? code : 0xfffd);
    return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
  }
}
