package io.binnacle.apimachinery.address;

import io.binnacle.apimachinery.error.FieldError;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// A URL as Go's `net/url` reads it: more texts are valid than for [java.net.URI], and the errors
/// are Go's. Immutable.
public final class GoUrl {
  private static final String UNRESERVED = "-_.~";
  static final String ALLOWED_IN_HOST = UNRESERVED + "!$&'()*+,;=:[]<>\"";
  private static final String UNESCAPED_IN_USER = UNRESERVED + "$&+,;=";
  private static final String UNESCAPED_IN_PATH = UNRESERVED + "$&+,/:;=@";
  private static final String UNESCAPED_IN_FRAGMENT = UNESCAPED_IN_PATH + "?!()*";

  /// What Go accepts in a path or a fragment without escaping it again.
  private static final String VALID_ESCAPED = "!$&'()*+,;=:@[]%";

  /// Splits any text without a fragment, like the expression in appendix B of RFC 3986. The
  /// placeholder says where `//` does not start an authority.
  private static final String PARTS =
      "(?s)(?:(?<scheme>[A-Za-z][A-Za-z0-9+.-]*+):)?(?:(?!%s)//(?:(?<user>[^/?]*)@)?(?<host>[^/?]*))?"
          + "(?<path>[^?]*)(?:\\?(?<query>.*))?";

  private static final Pattern REFERENCE = Pattern.compile(PARTS.formatted("^///"));
  private static final Pattern REQUEST_TARGET = Pattern.compile(PARTS.formatted("^"));

  private final String scheme;
  private final Optional<String> user;
  private final String host;
  private final String path;
  private final Optional<String> query;
  private final String fragment;
  private final boolean hasAuthority;

  /// What follows the scheme if that is not a slash, as in `mailto:a@b`. The path is then empty.
  private final String opaque;

  private GoUrl(MatchResult parts, String fragment) {
    scheme = UrlSyntaxErrors.scheme(parts);
    user = Optional.ofNullable(parts.group("user"));
    hasAuthority = parts.group("host") != null;
    host = hasAuthority ? decode(parts.group("host"), /* plus= */ false) : "";
    opaque = UrlSyntaxErrors.isOpaque(parts) ? parts.group("path") : "";
    path = opaque.isEmpty() ? parts.group("path") : "";
    query = Optional.ofNullable(parts.group("query"));
    this.fragment = fragment;
  }

  /// Thrown when a text is not a valid URL.
  public static final class Malformed extends Exception {
    private static final long serialVersionUID = 1;

    private Malformed(String text, String error) {
      super("parse " + FieldError.quote(text) + ": " + error);
    }
  }

  /// Parses a URL or a reference relative to one.
  ///
  /// @throws Malformed with Go's message
  public static GoUrl parse(String text) throws Malformed {
    String[] halves = text.split("#", 2);
    String fragment = halves.length > 1 ? halves[1] : "";
    MatchResult parts = split(REFERENCE, halves[0]);
    // The message quotes the fragment only if the error is in it.
    reject(halves[0], UrlSyntaxErrors.ofReference(parts));
    reject(text, UrlSyntaxErrors.ofEscapes(fragment));
    return new GoUrl(parts, fragment);
  }

  /// Parses an absolute URL, an absolute path or `*`. A `#` has no meaning in them.
  ///
  /// @throws Malformed with Go's message
  public static GoUrl parseRequestUri(String text) throws Malformed {
    MatchResult parts = split(REQUEST_TARGET, text);
    reject(text, UrlSyntaxErrors.ofRequestTarget(parts));
    return new GoUrl(parts, "");
  }

  private static MatchResult split(Pattern grammar, String text) {
    return grammar.matcher(text).results().findFirst().orElseThrow();
  }

  private static void reject(String text, Optional<String> error) throws Malformed {
    if (error.isPresent()) {
      throw new Malformed(text, error.get());
    }
  }

  private static boolean isAlphanumeric(int c) {
    return c < 0x80 && Character.isLetterOrDigit(c);
  }

  /// Replaces percent escapes, which must be valid.
  ///
  /// @param plus whether a plus stands for a blank
  static String decode(String text, boolean plus) {
    if (text.indexOf('%') < 0 && !(plus && text.indexOf('+') >= 0)) {
      return text;
    }
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    int length = 0;
    for (int i = 0; i < bytes.length; i++) {
      if (bytes[i] == '%') {
        bytes[length++] =
            (byte) (Character.digit(bytes[i + 1], 16) << 4 | Character.digit(bytes[i + 2], 16));
        i += 2;
      } else {
        bytes[length++] = plus && bytes[i] == '+' ? (byte) ' ' : bytes[i];
      }
    }
    return new String(bytes, 0, length, StandardCharsets.UTF_8);
  }

  /// Percent-encodes the UTF-8 bytes of a text.
  ///
  /// @param unescaped the characters to leave as they are, beside letters and digits
  public static String escape(String text, String unescaped) {
    StringBuilder escaped = new StringBuilder();
    for (byte b : text.getBytes(StandardCharsets.UTF_8)) {
      if (b > 0 && (isAlphanumeric(b) || unescaped.indexOf(b) >= 0)) {
        escaped.append((char) b);
      } else {
        escaped.append('%').append(HexFormat.of().withUpperCase().toHexDigits(b));
      }
    }
    return escaped.toString();
  }

  /// Returns a part as written if it has all necessary escapes; otherwise decodes and escapes it.
  private static String escapeOnce(String text, String unescaped) {
    boolean valid =
        text.chars()
            .allMatch(
                c ->
                    isAlphanumeric(c)
                        || VALID_ESCAPED.indexOf(c) >= 0
                        || unescaped.indexOf(c) >= 0);
    return valid ? text : escape(decode(text, /* plus= */ false), unescaped);
  }

  /// The scheme in lower case; empty if there is none.
  public String scheme() {
    return scheme;
  }

  /// The user name and password as they were written; empty if there are none.
  public String user() {
    return user.orElse("");
  }

  /// The host with the port; empty if there is none.
  public String host() {
    return host;
  }

  /// The host without the port, and an IPv6 address without brackets.
  public String hostname() {
    String name = host.substring(0, portStart());
    return name.startsWith("[") && name.endsWith("]") ? name.substring(1, name.length() - 1) : name;
  }

  /// The port; empty if there is none.
  public String port() {
    int start = portStart();
    return start == host.length() ? "" : host.substring(start + 1);
  }

  private int portStart() {
    int colon = host.lastIndexOf(':');
    return colon >= 0 && host.substring(colon + 1).chars().allMatch(c -> c >= '0' && c <= '9')
        ? colon
        : host.length();
  }

  public String escapedPath() {
    return escapeOnce(path, UNESCAPED_IN_PATH);
  }

  /// The query as it was written; empty if there is none.
  public String query() {
    return query.orElse("");
  }

  public String fragment() {
    return fragment;
  }

  /// Returns the values of all parameters in the query, without malformed ones.
  public Map<String, List<String>> parameters() {
    Map<String, List<String>> parameters = new LinkedHashMap<>();
    for (String parameter : query().split("&", -1)) {
      int equals = parameter.indexOf('=');
      String name = equals < 0 ? parameter : parameter.substring(0, equals);
      String value = equals < 0 ? "" : parameter.substring(equals + 1);
      if (!parameter.isEmpty()
          && parameter.indexOf(';') < 0
          && UrlSyntaxErrors.ofEscapes(parameter).isEmpty()) {
        parameters
            .computeIfAbsent(decode(name, /* plus= */ true), _ -> new ArrayList<>())
            .add(decode(value, /* plus= */ true));
      }
    }
    return parameters;
  }

  /// Returns the URL in the form that Go writes.
  @Override
  public String toString() {
    StringBuilder text = new StringBuilder(scheme.isEmpty() ? "" : scheme + ":").append(opaque);
    if (opaque.isEmpty()) {
      if (!host.isEmpty() || user.isPresent() || (hasAuthority && !path.isEmpty())) {
        text.append("//");
      }
      user.ifPresent(given -> text.append(escapeUser(given)).append('@'));
      text.append(escape(host, ALLOWED_IN_HOST)).append(escapedPath());
    }
    query.ifPresent(given -> text.append('?').append(given));
    if (!fragment.isEmpty()) {
      text.append('#').append(escapeOnce(fragment, UNESCAPED_IN_FRAGMENT));
    }
    return text.toString();
  }

  private static String escapeUser(String user) {
    int colon = user.indexOf(':');
    String name = colon < 0 ? user : user.substring(0, colon);
    return escape(decode(name, /* plus= */ false), UNESCAPED_IN_USER)
        + (colon < 0
            ? ""
            : ":"
                + escape(decode(user.substring(colon + 1), /* plus= */ false), UNESCAPED_IN_USER));
  }
}
