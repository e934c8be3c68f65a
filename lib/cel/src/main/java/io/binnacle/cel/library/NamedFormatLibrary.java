package io.binnacle.cel.library;

import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.apimachinery.address.GoUrl;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.schema.StringFormats;
import io.binnacle.cel.value.CelOptional;
import io.binnacle.cel.value.CelValue;
import io.binnacle.cel.value.OpaqueValue;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// The functions that validate strings by named formats, such as
/// `format.dns1123Label().validate(self)`.
public final class NamedFormatLibrary {
  private NamedFormatLibrary() {}

  /// A format, whose content is its name.
  public static final class NamedFormatValue extends OpaqueValue<String> {
    private final int patternLength;
    private final Function<String, List<String>> errors;

    private NamedFormatValue(
        String name, int patternLength, Function<String, List<String>> errors) {
      super("kubernetes.NamedFormat", name);
      this.patternLength = patternLength;
      this.errors = errors;
    }

    /// Returns the length of the regular expression on which the cost of validation depends.
    public int patternLength() {
      return patternLength;
    }
  }

  private static Map<String, NamedFormatValue> formats(KubernetesVersion version) {
    return Map.ofEntries(
        format("dns1123Label", "DNS1123Label", 30, NameRules::dnsLabel),
        format("dns1123Subdomain", "DNS1123Subdomain", 60, NameRules::dnsSubdomain),
        format("dns1035Label", "DNS1035Label", 30, NameRules::dns1035Label),
        format("qualifiedName", "QualifiedName", 60, text -> NameRules.labelKey(version, text)),
        format(
            "dns1123LabelPrefix",
            "DNS1123LabelPrefix",
            30,
            text -> NameRules.dnsLabel(NameRules.maskTrailingDash(text))),
        format(
            "dns1123SubdomainPrefix",
            "DNS1123SubdomainPrefix",
            60,
            text -> NameRules.dnsSubdomain(NameRules.maskTrailingDash(text))),
        format(
            "dns1035LabelPrefix",
            "DNS1035LabelPrefix",
            30,
            text -> NameRules.dns1035Label(NameRules.maskTrailingDash(text))),
        format("labelValue", "LabelValue", 40, text -> NameRules.labelValue(version, text)),
        format("uri", "URI", 1103, NamedFormatLibrary::uri),
        format("uuid", "uuid", 70, matching("uuid", "does not match the UUID format")),
        format("byte", "byte", 84, matching("byte", "invalid base64")),
        format("date", "date", 71, matching("date", "invalid date")),
        format("datetime", "datetime", 71, matching("datetime", "invalid datetime")));
  }

  static void addTo(Functions functions, KubernetesVersion version) {
    Map<String, NamedFormatValue> formats = formats(version);
    formats.forEach((name, format) -> functions.variadic("format." + name, _ -> format));
    functions.unary(
        "format-named",
        name -> {
          NamedFormatValue format = formats.get(name.toString());
          return format == null ? CelOptional.NONE : CelOptional.of(format);
        });
    functions.binary("format-validate", NamedFormatLibrary::validate);
  }

  private static Map.Entry<String, NamedFormatValue> format(
      String name, String displayName, int patternLength, Function<String, List<String>> errors) {
    return Map.entry(name, new NamedFormatValue(displayName, patternLength, errors));
  }

  private static Function<String, List<String>> matching(String format, String error) {
    return text -> StringFormats.matches(format, text) ? List.of() : List.of(error);
  }

  private static CelValue validate(NamedFormatValue format, CelValue text) {
    List<String> errors = format.errors.apply(text.toString());
    return errors.isEmpty() ? CelOptional.NONE : CelOptional.of(StringLibrary.listOf(errors));
  }

  private static List<String> uri(String text) {
    try {
      GoUrl.parseRequestUri(text);
      return List.of();
    } catch (GoUrl.Malformed malformed) {
      return List.of(String.valueOf(malformed.getMessage()));
    }
  }
}
