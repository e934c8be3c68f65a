package io.binnacle.apimachinery.address;

import io.binnacle.apimachinery.error.FieldError;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Finds the error that Go reports for a URL that [GoUrl] has split into its parts.
final class UrlSyntaxErrors {
  private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}");
  private static final Pattern LEADING_COLON = Pattern.compile("^:");
  private static final Pattern COLON_IN_FIRST_SEGMENT = Pattern.compile("^[^/:]*+:");
  private static final Pattern BAD_IN_USER = Pattern.compile("[^\\w.:~!$&'()*+,;=%@-]");
  private static final Pattern BAD_ESCAPE = Pattern.compile("%(?!\\p{XDigit}{2})");
  private static final Pattern INNER_BRACKET = Pattern.compile("(?s).\\[");
  private static final Pattern UNCLOSED_BRACKET = Pattern.compile("^\\[[^]]*+\\z");
  private static final Pattern PORT = Pattern.compile("(?::\\d*)?");

  /// In a host, an escape stands for a percent sign or for a byte outside ASCII.
  private static final Pattern BAD_IN_HOST =
      Pattern.compile(
          "%(?!25|[89a-fA-F]\\p{XDigit})|[\\p{ASCII}&&[^%\\p{Alnum}"
              + Pattern.quote(GoUrl.ALLOWED_IN_HOST)
              + "]]");

  private UrlSyntaxErrors() {}

  static String scheme(MatchResult url) {
    return part(url, "scheme").toLowerCase(Locale.ROOT);
  }

  static boolean isOpaque(MatchResult url) {
    return url.group("scheme") != null && isRootless(url);
  }

  private static boolean isRootless(MatchResult url) {
    return url.group("host") == null && !url.group("path").startsWith("/");
  }

  private static String part(MatchResult url, String name) {
    return Objects.requireNonNullElse(url.group(name), "");
  }

  static Optional<String> ofReference(MatchResult url) {
    return of(
        url,
        ifFound(
            COLON_IN_FIRST_SEGMENT,
            url.group("path"),
            "first path segment in URL cannot contain colon"));
  }

  static Optional<String> ofRequestTarget(MatchResult url) {
    return switch (url.group()) {
      case "" -> Optional.of("empty url");
      case "*" -> Optional.empty();
      default -> of(url, Optional.of("invalid URI for request"));
    };
  }

  /// @param ifRelative the error if the URL is a relative path
  private static Optional<String> of(MatchResult url, Optional<String> ifRelative) {
    return ifFound(CONTROL, url.group(), "net/url: invalid control character in URL")
        .or(() -> ifFound(LEADING_COLON, url.group(), "missing protocol scheme"))
        .or(() -> ifRelative.filter(_ -> isRootless(url) && !isOpaque(url)))
        .or(() -> ifFound(INNER_BRACKET, part(url, "host"), "invalid IP-literal"))
        .or(() -> ifFound(UNCLOSED_BRACKET, part(url, "host"), "missing ']' in host"))
        .or(() -> ofHostAndPort(part(url, "host"), scheme(url)))
        .or(() -> ifFound(BAD_IN_USER, part(url, "user"), "net/url: invalid userinfo"))
        .or(() -> ofEscapes(part(url, "user")))
        .or(() -> ofEscapes(isOpaque(url) ? "" : url.group("path")));
  }

  private static Optional<String> ofHostAndPort(String text, String scheme) {
    boolean isIpLiteral = text.startsWith("[");
    // Other schemes can list several hosts, as in `a:1,b:2`.
    boolean isHttp = scheme.equals("http") || scheme.equals("https");
    int colon = isHttp ? text.indexOf(':') : text.lastIndexOf(':');
    int end = isIpLiteral ? text.lastIndexOf(']') + 1 : colon < 0 ? text.length() : colon;
    if (!PORT.matcher(text.substring(end)).matches()) {
      return Optional.of("invalid port " + FieldError.quote(text.substring(end)) + " after host");
    }
    return isIpLiteral ? ofIpLiteral(text.substring(1, end - 1)) : firstOf(BAD_IN_HOST, text);
  }

  /// An IPv6 address, and optionally a zone after `%25` (RFC 6874).
  private static Optional<String> ofIpLiteral(String text) {
    return firstOf(BAD_IN_HOST, text.split("%25", 2)[0])
        .or(() -> ofEscapes(text))
        .or(() -> ofIpv6(GoUrl.decode(text, /* plus= */ false)));
  }

  private static Optional<String> ofIpv6(String address) {
    try {
      NetipAddress.parse(address);
      return address.contains(":") ? Optional.empty() : Optional.of("invalid IP-literal");
    } catch (NetipAddress.Malformed malformed) {
      return Optional.of("invalid host: " + malformed.getMessage());
    }
  }

  static Optional<String> ofEscapes(String text) {
    return firstOf(BAD_ESCAPE, text);
  }

  /// Describes the first escape or character that a pattern finds.
  private static Optional<String> firstOf(Pattern forbidden, String text) {
    Matcher found = forbidden.matcher(text);
    if (!found.find()) {
      return Optional.empty();
    }
    String escape = text.substring(found.start(), Math.min(found.start() + 3, text.length()));
    return Optional.of(
        escape.startsWith("%")
            ? "invalid URL escape " + FieldError.quote(escape)
            : "invalid character " + FieldError.quote(found.group()) + " in host name");
  }

  private static Optional<String> ifFound(Pattern forbidden, String text, String error) {
    return forbidden.matcher(text).find() ? Optional.of(error) : Optional.empty();
  }
}
