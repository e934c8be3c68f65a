package io.binnacle.apimachinery.address;

import io.binnacle.apimachinery.error.FieldError;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// A URL as Go's `net/url` reads it: more texts are valid than for [java.net.URI], and the errors
/// are Go's. Immutable.
public final class GoUrl {
  private static final String UNRESERVED = "-_.~";
  private static final String ALLOWED_IN_HOST = UNRESERVED + "!$&'()*+,;=:[]<>\"";
  private static final String ALLOWED_IN_USER = "-._:~!$&'()*+,;=%@";
  private static final String UNESCAPED_IN_USER = UNRESERVED + "$&+,;=";
  private static final String UNESCAPED_IN_PATH = UNRESERVED + "$&+,/:;=@";
  private static final String UNESCAPED_IN_FRAGMENT = UNESCAPED_IN_PATH + "?!()*";

  /// What Go accepts in a path or a fragment without escaping it again.
  private static final String VALID_ESCAPED = "!$&'()*+,;=:@[]%";

  private static final String HEXADECIMAL = "0123456789abcdefABCDEF";

  private final String scheme;
  private final String opaque;
  private final Optional<String> user;
  private final String host;
  private final String path;
  private final Optional<String> query;
  private final String fragment;

  /// Whether no `//` follows the scheme: Go's `OmitHost`.
  private final boolean omitsHost;

  private GoUrl(
      String scheme,
      String opaque,
      Optional<String> user,
      String host,
      String path,
      Optional<String> query,
      String fragment,
      boolean omitsHost) {
    this.scheme = scheme;
    this.opaque = opaque;
    this.user = user;
    this.host = host;
    this.path = path;
    this.query = query;
    this.fragment = fragment;
    this.omitsHost = omitsHost;
  }

  /// Thrown when a text is not a valid URL.
  public static final class Malformed extends Exception {
    private static final long serialVersionUID = 1;

    Malformed(String message) {
      super(message);
    }
  }

  /// Parses a URL or a reference relative to one, as `url.Parse` does.
  ///
  /// @throws Malformed with Go's message
  public static GoUrl parse(String text) throws Malformed {
    int hash = text.indexOf('#');
    String withoutFragment = hash < 0 ? text : text.substring(0, hash);
    String fragment = hash < 0 ? "" : text.substring(hash + 1);
    // Go quotes the URL without its fragment, unless the error is in the fragment.
    String quotedText = withoutFragment;
    try {
      GoUrl parsed = parseParts(withoutFragment, fragment, /* absolute= */ false);
      quotedText = text;
      checkEscapes(fragment, /* host= */ false);
      return parsed;
    } catch (Malformed malformed) {
      throw malformed(quotedText, malformed);
    }
  }

  /// Parses an absolute URL or an absolute path, in which a `#` has no meaning, as
  /// `url.ParseRequestURI` does.
  ///
  /// @throws Malformed with Go's message
  public static GoUrl parseRequestUri(String text) throws Malformed {
    try {
      return parseParts(text, "", /* absolute= */ true);
    } catch (Malformed malformed) {
      throw malformed(text, malformed);
    }
  }

  private static Malformed malformed(String text, Malformed cause) {
    return new Malformed("parse " + FieldError.quote(text) + ": " + cause.getMessage());
  }

  private static GoUrl parseParts(String text, String fragment, boolean absolute) throws Malformed {
    if (text.chars().anyMatch(c -> c < ' ' || c == 0x7f)) {
      throw new Malformed("net/url: invalid control character in URL");
    }
    if (text.isEmpty() && absolute) {
      throw new Malformed("empty url");
    }
    int colon = text.equals("*") ? -1 : schemeLength(text);
    String scheme = colon < 0 ? "" : text.substring(0, colon).toLowerCase(Locale.ROOT);
    String rest = text.substring(colon + 1);
    int mark = rest.indexOf('?');
    Optional<String> query = mark < 0 ? Optional.empty() : Optional.of(rest.substring(mark + 1));
    rest = mark < 0 ? rest : rest.substring(0, mark);
    if (!rest.startsWith("/") && !text.equals("*")) {
      if (!scheme.isEmpty()) {
        return new GoUrl(
            scheme, rest, Optional.empty(), "", "", query, fragment, /* omitsHost= */ false);
      }
      if (absolute) {
        throw new Malformed("invalid URI for request");
      }
      if (rest.split("/", 2)[0].indexOf(':') >= 0) {
        throw new Malformed("first path segment in URL cannot contain colon");
      }
    }
    Optional<String> user = Optional.empty();
    String host = "";
    boolean hasAuthority =
        rest.startsWith("//") && (!scheme.isEmpty() || (!absolute && !rest.startsWith("///")));
    if (hasAuthority) {
      int slash = rest.indexOf('/', 2);
      String authority = slash < 0 ? rest.substring(2) : rest.substring(2, slash);
      rest = slash < 0 ? "" : rest.substring(slash);
      int at = authority.lastIndexOf('@');
      host = parseHost(authority.substring(at + 1), scheme.matches("https?"));
      user = at < 0 ? Optional.empty() : Optional.of(parseUser(authority.substring(0, at)));
    }
    checkEscapes(rest, /* host= */ false);
    boolean omitsHost = !hasAuthority && !scheme.isEmpty();
    return new GoUrl(scheme, "", user, host, rest, query, fragment, omitsHost);
  }

  /// The position of the colon after the scheme; -1 when there is none.
  private static int schemeLength(String text) throws Malformed {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      boolean letter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
      if (c == ':') {
        if (i == 0) {
          throw new Malformed("missing protocol scheme");
        }
        return i;
      }
      if (!letter && (i == 0 || "0123456789+-.".indexOf(c) < 0)) {
        return -1;
      }
    }
    return -1;
  }

  private static String parseUser(String text) throws Malformed {
    if (!text.chars().allMatch(c -> isAlphanumeric(c) || ALLOWED_IN_USER.indexOf(c) >= 0)) {
      throw new Malformed("net/url: invalid userinfo");
    }
    checkEscapes(text, /* host= */ false);
    return text;
  }

  private static boolean isAlphanumeric(int c) {
    return c < 0x80 && Character.isLetterOrDigit(c);
  }

  /// @param strict whether to refuse more than one colon outside an IPv6 address
  private static String parseHost(String host, boolean strict) throws Malformed {
    int open = host.lastIndexOf('[');
    if (open > 0) {
      throw new Malformed("invalid IP-literal");
    }
    int portStart;
    if (open == 0) {
      int close = host.lastIndexOf(']');
      if (close < 0) {
        throw new Malformed("missing ']' in host");
      }
      portStart = close + 1;
    } else {
      int colon = strict ? host.indexOf(':') : host.lastIndexOf(':');
      portStart = colon < 0 ? host.length() : colon;
    }
    String portPart = host.substring(portStart);
    if (!portPart.matches("(:[0-9]*)?")) {
      throw new Malformed("invalid port " + FieldError.quote(portPart) + " after host");
    }
    if (open < 0) {
      checkEscapes(host, /* host= */ true);
      return decode(host, /* plus= */ false);
    }
    String literal = host.substring(1, portStart - 1);
    int zone = literal.indexOf("%25");
    checkEscapes(zone < 0 ? literal : literal.substring(0, zone), /* host= */ true);
    checkEscapes(zone < 0 ? "" : literal.substring(zone), /* host= */ false);
    String decoded = decode(literal, /* plus= */ false);
    try {
      if (NetipAddress.parse(decoded).address().form() == IpAddress.Form.PLAIN
          && decoded.indexOf(':') < 0) {
        throw new Malformed("invalid IP-literal");
      }
    } catch (NetipAddress.Malformed malformed) {
      throw new Malformed("invalid host: " + malformed.getMessage());
    }
    return "[" + decoded + "]" + portPart;
  }

  /// Checks that percent escapes are valid and, in a host, that all other characters are allowed
  /// unescaped.
  private static void checkEscapes(String text, boolean host) throws Malformed {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '%') {
        String escape = text.substring(i, Math.min(i + 3, text.length()));
        if (!isEscape(escape)
            || (host && Character.digit(escape.charAt(1), 16) < 8 && !escape.equals("%25"))) {
          throw new Malformed("invalid URL escape " + FieldError.quote(escape));
        }
        i += 2;
      } else if (host && c < 0x80 && !isAlphanumeric(c) && ALLOWED_IN_HOST.indexOf(c) < 0) {
        throw new Malformed(
            "invalid character " + FieldError.quote(String.valueOf(c)) + " in host name");
      }
    }
  }

  private static boolean isEscape(String text) {
    return text.length() == 3
        && text.charAt(0) == '%'
        && HEXADECIMAL.indexOf(text.charAt(1)) >= 0
        && HEXADECIMAL.indexOf(text.charAt(2)) >= 0;
  }

  /// Replaces percent escapes, which must be valid.
  ///
  /// @param plus whether a plus stands for a blank
  private static String decode(String text, boolean plus) {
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

  /// @param unescaped the characters to leave as they are, beside letters and digits
  private static String escape(String text, String unescaped) {
    StringBuilder escaped = new StringBuilder();
    for (byte b : text.getBytes(StandardCharsets.UTF_8)) {
      if (b > 0 && (isAlphanumeric(b) || unescaped.indexOf(b) >= 0)) {
        escaped.append((char) b);
      } else {
        escaped.append('%').append(String.format(Locale.ROOT, "%02X", b & 0xff));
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
    return path.equals("*") ? path : escapeOnce(path, UNESCAPED_IN_PATH);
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
          && hasValidEscapes(name)
          && hasValidEscapes(value)) {
        parameters
            .computeIfAbsent(decode(name, /* plus= */ true), _ -> new ArrayList<>())
            .add(decode(value, /* plus= */ true));
      }
    }
    return parameters;
  }

  private static boolean hasValidEscapes(String text) {
    try {
      checkEscapes(text, /* host= */ false);
      return true;
    } catch (Malformed malformed) {
      return false;
    }
  }

  /// Returns the URL in the form that Go writes.
  @Override
  public String toString() {
    StringBuilder text = new StringBuilder(scheme.isEmpty() ? "" : scheme + ":").append(opaque);
    if (opaque.isEmpty()) {
      boolean hasAuthority = !host.isEmpty() || user.isPresent();
      if (hasAuthority || (!scheme.isEmpty() && !omitsHost && !path.isEmpty())) {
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
