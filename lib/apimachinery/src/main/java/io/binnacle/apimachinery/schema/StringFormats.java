package io.binnacle.apimachinery.schema;

import io.binnacle.apimachinery.address.Cidr;
import io.binnacle.apimachinery.address.GoUrl;
import io.binnacle.apimachinery.address.IpAddress;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.spi.model.KubernetesVersion;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The string formats of schemas, as kube-openapi's `strfmt` defines them. Pure.
public final class StringFormats {
  private static final String LABEL = "[a-z0-9]([-a-z0-9]*[a-z0-9])?";
  private static final String BYTE = "(0|[1-9]\\d?|1\\d\\d?|2[0-4]\\d|25[0-5])";
  private static final String HEX = "[0-9a-fA-F]";
  private static final String MAC_IN_FOURS =
      "(" + HEX + "{4}\\.){2}(" + HEX + "{4}\\.)?((" + HEX + "{4}\\.){6})?" + HEX + "{4}";
  private static final String ATOM = "[^\\s\\p{Cntrl}()<>\\[\\]:;@\\\\,\".]++";
  private static final String QUOTED = "\"(?:[^\"\\\\]|\\\\.)++\"";
  private static final String ADDRESS =
      "(?:%1$s(?:\\.%1$s)*+|%2$s)@\\s*+(?:%1$s(?:\\.%1$s)*+|\\[(?<literal>[^\\]]*+)\\])"
          .formatted(ATOM, QUOTED);

  /// An address alone or, in `NAMED_EMAIL`, after a name, as `mail.ParseAddress` accepts it.
  private static final Pattern EMAIL =
      Pattern.compile("\\s*+" + ADDRESS + "\\s*+(?:\\([^()]*+\\))?+\\s*+");

  private static final Pattern NAMED_EMAIL =
      Pattern.compile(
          "\\s*+(?:(?:(?:%1$s|\\.)++|%2$s)\\s*+)*+<%3$s>\\s*+".formatted(ATOM, QUOTED, ADDRESS));

  /// A time of day. The unescaped dot is upstream's: any character may precede the fraction.
  private static final Pattern TIME =
      Pattern.compile("([0-9]{2}):([0-9]{2}):([0-9]{2})(.[0-9]+)?(z|([+-][0-9]{2}:[0-9]{2}))");

  private static final Pattern HOST =
      Pattern.compile(
          "[a-zA-Z0-9\\p{S}\\p{L}]((-?[a-zA-Z0-9\\p{S}\\p{L}]{0,62})?)"
              + "|([a-zA-Z0-9\\p{S}\\p{L}](([a-zA-Z0-9\\-\\p{S}\\p{L}]{0,61}[a-zA-Z0-9\\p{S}\\p{L}])?)"
              + "(\\.))++([a-zA-Z\\p{L}]){2,63}");

  private static final Map<String, Predicate<String>> FORMATS =
      Map.ofEntries(
          Map.entry("bsonobjectid", pattern(HEX + "{24}")),
          Map.entry("uri", StringFormats::isUri),
          Map.entry("email", StringFormats::isEmail),
          Map.entry("hostname", StringFormats::isHost),
          Map.entry("ipv4", text -> text.contains(".") && IpAddress.parse(text).isPresent()),
          Map.entry("ipv6", text -> text.contains(":") && IpAddress.parse(text).isPresent()),
          Map.entry("cidr", text -> Cidr.parse(text).isPresent()),
          Map.entry(
              "mac", pattern(pairs(":") + "|" + pairs("-") + "|" + pairs("") + "|" + MAC_IN_FOURS)),
          Map.entry("uuid", uuid(HEX + "{4}", HEX + "{4}")),
          Map.entry("uuid3", uuid("3" + HEX + "{3}", HEX + "{4}")),
          Map.entry("uuid4", uuid("4" + HEX + "{3}", "[89abAB]" + HEX + "{3}")),
          Map.entry("uuid5", uuid("5" + HEX + "{3}", "[89abAB]" + HEX + "{3}")),
          Map.entry("isbn", text -> isIsbn(text, 10) || isIsbn(text, 13)),
          Map.entry("isbn10", text -> isIsbn(text, 10)),
          Map.entry("isbn13", text -> isIsbn(text, 13)),
          Map.entry("creditcard", StringFormats::isCreditCard),
          Map.entry("ssn", pattern("(?=.{11}$)\\d{3}[- ]?\\d{2}[- ]?\\d{4}")),
          Map.entry("hexcolor", pattern("#?(" + HEX + "{3}|" + HEX + "{6})")),
          Map.entry(
              "rgbcolor",
              pattern("rgb\\(\\s*" + BYTE + "\\s*,\\s*" + BYTE + "\\s*,\\s*" + BYTE + "\\s*\\)")),
          Map.entry("byte", StringFormats::isBase64),
          Map.entry("password", _ -> true),
          Map.entry("date", StringFormats::isDate),
          Map.entry("datetime", StringFormats::isDateTime),
          Map.entry("duration", StringFormats::isDuration),
          Map.entry("k8sshortname", pattern("(?=.{1,63}$)" + LABEL)),
          Map.entry("k8slongname", pattern("(?=.{1,253}$)" + LABEL + "(\\." + LABEL + ")*")));

  private static final Set<String> NAME_FORMATS = Set.of("k8sshortname", "k8slongname");

  private StringFormats() {}

  /// Returns whether the values of a custom resource are checked against a format.
  ///
  /// @param type the JSON type; empty for any
  public static boolean isRecognized(KubernetesVersion version, String type, String format) {
    if (VersionChange.FORMATS_BY_TYPE.isIn(version)) {
      return belongsTo(type, format);
    }
    return isKnown(format)
        && (VersionChange.NAME_FORMATS.isIn(version)
            || !NAME_FORMATS.contains(format.replace("-", "")));
  }

  /// Returns whether a type has a format. Numbers have formats for their size, such as `int32`.
  /// Strings and values without a type have the string formats.
  ///
  /// @param type the JSON type; empty for any
  public static boolean belongsTo(String type, String format) {
    return switch (type) {
      case "", "string" -> isKnown(format);
      case "integer" -> format.equals("int32") || format.equals("int64");
      case "number" -> format.equals("float") || format.equals("double");
      default -> false;
    };
  }

  /// Returns whether there is a string format of this name.
  public static boolean isKnown(String format) {
    return !format.isEmpty() && FORMATS.containsKey(format.replace("-", ""));
  }

  /// Returns whether a string has a format; true if the format is unknown.
  public static boolean matches(String format, String text) {
    return FORMATS.getOrDefault(format.replace("-", ""), _ -> true).test(text);
  }

  private static Predicate<String> pattern(String pattern) {
    return Pattern.compile(pattern, Pattern.DOTALL).asMatchPredicate();
  }

  private static Predicate<String> uuid(String third, String fourth) {
    return pattern(HEX + "{8}-?" + HEX + "{4}-?" + third + "-?" + fourth + "-?" + HEX + "{12}");
  }

  private static String pairs(String separator) {
    String pair = "(" + HEX + "{2}" + separator + ")";
    return pair + "{5}" + HEX + "{2}|" + pair + "{7}" + HEX + "{2}|" + pair + "{19}" + HEX + "{2}";
  }

  private static boolean isUri(String text) {
    try {
      GoUrl.parseRequestUri(text);
      return true;
    } catch (GoUrl.Malformed _) {
      return false;
    }
  }

  /// Returns whether Go's `mail.ParseAddress` accepts a text.
  public static boolean isEmail(String text) {
    return isEmail(EMAIL.matcher(text)) || isEmail(NAMED_EMAIL.matcher(text));
  }

  private static boolean isEmail(Matcher address) {
    return address.matches()
        && (address.group("literal") == null
            || IpAddress.parse(address.group("literal")).isPresent());
  }

  /// Returns whether a text is base64 with padding. Uses no regular expression, since the text may
  /// be as long as a request.
  private static boolean isBase64(String text) {
    int padding = text.endsWith("==") ? 2 : text.endsWith("=") ? 1 : 0;
    for (int i = 0; i < text.length() - padding; i++) {
      char c = text.charAt(i);
      boolean letter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
      if (!letter && !(c >= '0' && c <= '9') && c != '+' && c != '/') {
        return false;
      }
    }
    return !text.isEmpty() && text.length() % 4 == 0;
  }

  private static boolean isHost(String text) {
    return text.length() <= 255
        && HOST.matcher(text).matches()
        && Pattern.compile("\\.").splitAsStream(text).allMatch(label -> label.length() <= 63);
  }

  private static boolean isDate(String text) {
    try {
      // `parse` never returns null. It throws if there is no such day.
      return text.matches("\\d{4}-\\d{2}-\\d{2}") && LocalDate.parse(text) != null;
    } catch (DateTimeException noSuchDate) {
      return false;
    }
  }

  private static boolean isDateTime(String text) {
    String[] parts = text.toLowerCase(Locale.ROOT).split("t", -1);
    if (parts.length < 2 || !isDate(parts[0])) {
      return false;
    }
    Matcher time = TIME.matcher(parts[1]);
    return time.matches()
        && time.group(1).compareTo("23") <= 0
        && time.group(2).compareTo("59") <= 0
        && time.group(3).compareTo("59") <= 0;
  }

  private static boolean isDuration(String text) {
    try {
      StrfmtDuration.parse(text);
      return true;
    } catch (IllTypedException malformed) {
      return false;
    }
  }

  private static boolean isCreditCard(String text) {
    String digits = text.replaceAll("[^0-9]+", "");
    if (!digits.matches(
        "4[0-9]{12}([0-9]{3})?|5[1-5][0-9]{14}|6(011|5[0-9][0-9])[0-9]{12}|3[47][0-9]{13}"
            + "|3(0[0-5]|[68][0-9])[0-9]{11}|(2131|1800|35\\d{3})\\d{11}")) {
      return false;
    }
    int sum = 0;
    for (int i = 0; i < digits.length(); i++) {
      int digit = digits.charAt(digits.length() - 1 - i) - '0';
      int twice = i % 2 == 0 ? digit : digit * 2;
      sum += twice > 9 ? twice - 9 : twice;
    }
    return sum % 10 == 0;
  }

  private static boolean isIsbn(String text, int length) {
    String digits = text.replaceAll("[\\s-]+", "");
    if (!digits.matches(length == 10 ? "[0-9]{9}[0-9X]" : "[0-9]{13}")) {
      return false;
    }
    int sum = 0;
    for (int i = 0; i < length; i++) {
      int digit = digits.charAt(i) == 'X' ? 10 : digits.charAt(i) - '0';
      sum += digit * (length == 10 ? i + 1 : i % 2 == 0 ? 1 : 3);
    }
    return sum % (length == 10 ? 11 : 10) == 0;
  }
}
