package io.binnacle.apimachinery.name;

import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.apimachinery.version.VersionChange;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Validates names, label keys and label values, as apimachinery's `validation` and `path` packages
/// do. Each method returns the error messages; none for a valid name.
///
/// A *DNS label* is one part of a domain name. A *label* is an entry of `metadata.labels`.
public final class NameRules {
  /// The unit of a length in upstream's messages. Upstream always counts bytes, even where it says
  /// "characters".
  private static final String CHARACTERS = " characters";

  private static final String BYTES = " bytes";

  private static final int LONGEST_DNS_LABEL = 63;

  /// The limit of a label's value, and of its key without the prefix.
  private static final int LONGEST_LABEL_PART = 63;

  private static final int LONGEST_SUBDOMAIN = 253;

  private static final String DNS_LABEL = "[a-z0-9]([-a-z0-9]*[a-z0-9])?";
  private static final String SUBDOMAIN = DNS_LABEL + "(\\." + DNS_LABEL + ")*";
  private static final String DNS_1035 = "[a-z]([-a-z0-9]*[a-z0-9])?";

  /// The form of a label key without its prefix, and of a label value that is not empty.
  private static final String NAME_PART = "([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]";

  private static final String LABEL_VALUE = "(" + NAME_PART + ")?";

  /// Its `*+` needs no stack for each part of a long name, unlike the `*` in `SUBDOMAIN`.
  private static final Pattern CASELESS_SUBDOMAIN_PATTERN =
      Pattern.compile(DNS_LABEL + "(\\." + DNS_LABEL + ")*+", Pattern.CASE_INSENSITIVE);

  private static final Pattern DNS_1035_PATTERN = Pattern.compile(DNS_1035);

  private static final String NAME_PART_RULE =
      "must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an"
          + " alphanumeric character";

  private NameRules() {}

  /// Validates a DNS label (RFC 1123).
  public static List<String> dnsLabel(String name) {
    return label(name, CHARACTERS);
  }

  /// Does the same as [#dnsLabel], but gives the length in bytes, as declarative validation does.
  public static List<String> declaredLabel(String name) {
    return label(name, BYTES);
  }

  private static List<String> label(String name, String unit) {
    List<String> errors = new ArrayList<>();
    checkLength(name, LONGEST_DNS_LABEL, "", unit, errors);
    if (!NameSyntax.isDnsLabel(name)) {
      errors.add(
          NameSyntax.isSubdomain(name)
              ? "must not contain dots"
              : ruleMessage(
                  "a lowercase RFC 1123 label must consist of lower case alphanumeric characters or"
                      + " '-', and must start and end with an alphanumeric character",
                  DNS_LABEL,
                  "my-name",
                  "123-abc"));
    }
    return errors;
  }

  /// Validates a DNS subdomain (RFC 1123).
  public static List<String> dnsSubdomain(String name) {
    return subdomain(name, CHARACTERS);
  }

  /// Validates a DNS subdomain with the message of declarative validation (`+k8s:format`).
  public static List<String> declaredSubdomain(String name) {
    return subdomain(name, BYTES);
  }

  /// Does the same as [#declaredSubdomain], but allows uppercase letters.
  public static List<String> declaredCaselessSubdomain(String name) {
    List<String> errors = new ArrayList<>();
    checkLength(name, LONGEST_SUBDOMAIN, "", BYTES, errors);
    if (!CASELESS_SUBDOMAIN_PATTERN.matcher(name).matches()) {
      errors.add(
          ruleMessage(
              "an RFC 1123 subdomain must consist of alphanumeric characters, '-' or '.', and must"
                  + " start and end with an alphanumeric character",
              SUBDOMAIN,
              "Example.com"));
    }
    return errors;
  }

  private static List<String> subdomain(String name, String unit) {
    List<String> errors = new ArrayList<>();
    checkLength(name, LONGEST_SUBDOMAIN, "", unit, errors);
    if (!NameSyntax.isSubdomain(name)) {
      errors.add(
          ruleMessage(
              "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters,"
                  + " '-' or '.', and must start and end with an alphanumeric character",
              SUBDOMAIN,
              "example.com"));
    }
    return errors;
  }

  /// Validates a DNS label (RFC 1035), which begins with a letter.
  public static List<String> dns1035Label(String name) {
    List<String> errors = new ArrayList<>();
    checkLength(name, LONGEST_DNS_LABEL, "", CHARACTERS, errors);
    if (!DNS_1035_PATTERN.matcher(name).matches()) {
      errors.add(
          ruleMessage(
              "a DNS-1035 label must consist of lower case alphanumeric characters or '-', start"
                  + " with an alphabetic character, and end with an alphanumeric character",
              DNS_1035,
              "my-name",
              "abc-123"));
    }
    return errors;
  }

  /// Validates a name that only has to be usable as one segment of a URL path.
  public static List<String> pathSegment(String name) {
    return name.equals(".") || name.equals("..")
        ? List.of("may not be '" + name + "'")
        : pathSegmentPrefix(name);
  }

  /// Validates the beginning of a path segment, for `generateName`.
  public static List<String> pathSegmentPrefix(String name) {
    List<String> errors = new ArrayList<>();
    for (String illegal : List.of("/", "%")) {
      if (name.contains(illegal)) {
        errors.add("may not contain '" + illegal + "'");
      }
    }
    return errors;
  }

  /// Validates a label key: a name, optionally after a DNS subdomain and a slash. Annotation keys
  /// and finalizers have the same form.
  public static List<String> labelKey(KubernetesVersion version, String key) {
    return VersionChange.LABEL_KEY_MESSAGES.isIn(version)
        ? labelKey(key)
        : labelKey(key, "a qualified name ", CHARACTERS);
  }

  /// Validates a label key where the messages do not reach API clients, such as in a configuration.
  public static List<String> labelKey(String key) {
    return labelKey(key, "a valid label key ", BYTES);
  }

  private static List<String> labelKey(String key, String subject, String unit) {
    List<String> errors = new ArrayList<>();
    String[] parts = key.split("/", -1);
    if (parts.length > 2) {
      return List.of(
          subject
              + namePartMessage()
              + " with an optional DNS subdomain prefix and '/' (e.g. 'example.com/MyName')");
    }
    if (parts.length == 2) {
      if (parts[0].isEmpty()) {
        errors.add("prefix part must be non-empty");
      } else {
        subdomain(parts[0], unit).forEach(error -> errors.add("prefix part " + error));
      }
    }
    String name = parts[parts.length - 1];
    if (name.isEmpty()) {
      errors.add("name part must be non-empty");
    } else {
      checkLength(name, LONGEST_LABEL_PART, "name part ", unit, errors);
    }
    if (!NameSyntax.isNamePart(name)) {
      errors.add("name part " + namePartMessage());
    }
    return errors;
  }

  private static String namePartMessage() {
    return ruleMessage(NAME_PART_RULE, NAME_PART, "MyName", "my.name", "123-abc");
  }

  public static List<String> labelValue(KubernetesVersion version, String value) {
    return labelValue(value, VersionChange.LABEL_KEY_MESSAGES.isIn(version) ? BYTES : CHARACTERS);
  }

  /// Validates a label value where the messages do not reach API clients.
  public static List<String> labelValue(String value) {
    return labelValue(value, BYTES);
  }

  private static List<String> labelValue(String value, String unit) {
    List<String> errors = new ArrayList<>();
    checkLength(value, LONGEST_LABEL_PART, "", unit, errors);
    if (!value.isEmpty() && !NameSyntax.isNamePart(value)) {
      errors.add(
          ruleMessage(
              "a valid label must be an empty string or consist of alphanumeric characters, '-',"
                  + " '_' or '.', and must start and end with an alphanumeric character",
              LABEL_VALUE,
              "MyValue",
              "my_value",
              "12345"));
    }
    return errors;
  }

  private static void checkLength(
      String name, int longest, String part, String unit, List<String> errors) {
    if (bytes(name) > longest) {
      errors.add(part + "must be no more than " + longest + unit);
    }
  }

  /// Returns the length of a text in UTF-8.
  public static int bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length;
  }

  /// Returns the message for a name that breaks a rule. As in upstream's messages, there are two
  /// spaces between a comma and `or`.
  private static String ruleMessage(String words, String pattern, String... examples) {
    StringBuilder text = new StringBuilder(words).append(" (e.g. ");
    for (int i = 0; i < examples.length; i++) {
      text.append(i == 0 ? "'" : " or '").append(examples[i]).append("', ");
    }
    return text.append("regex used for validation is '").append(pattern).append("')").toString();
  }

  /// Prepares the prefix of a name, which may end with a dash, for the rules of whole names. Like
  /// upstream, replaces that dash and the character before it by `a`.
  public static String maskTrailingDash(String prefix) {
    return prefix.length() > 1 && prefix.endsWith("-")
        ? prefix.substring(0, prefix.length() - 2) + "a"
        : prefix;
  }
}
