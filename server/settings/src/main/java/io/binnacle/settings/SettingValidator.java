package io.binnacle.settings;

import io.binnacle.apimachinery.address.Cidr;
import io.binnacle.apimachinery.address.HostName;
import io.binnacle.apimachinery.time.ConfigDuration;
import io.binnacle.files.PathParser;
import io.binnacle.kernel.plugin.ConfigurationException;
import java.time.Duration;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/// Validates the value of a setting by its type.
final class SettingValidator {
  private static final Set<String> LEVELS = Set.of("error", "warn", "info", "debug", "trace");

  private SettingValidator() {}

  /// Validates a value and returns it in the form that the program uses.
  ///
  /// @throws ConfigurationException naming the flag, variable or key with the value, when it is not
  ///   of the setting's kind
  static SettingValue validate(Setting<?> setting, SettingValue raw) throws ConfigurationException {
    SettingValue value =
        switch (setting.kind()) {
          case PATH -> path(raw);
          case HOST -> new SettingValue(HostName.normalized(raw.text()), raw.origin());
          case HOSTS -> new SettingValue(hosts(setting, raw.text()), raw.origin());
          default -> raw;
        };
    check(setting, value);
    return value;
  }

  private static String hosts(Setting<?> setting, String text) {
    return setting.split(text).stream().map(HostName::normalized).collect(Collectors.joining(","));
  }

  private static SettingValue path(SettingValue raw) throws ConfigurationException {
    try {
      return raw.text().isEmpty()
          ? raw
          : new SettingValue(PathParser.parse(raw.text()).toString(), raw.origin());
    } catch (IllegalArgumentException e) {
      throw new ConfigurationException(raw.origin(), String.valueOf(e.getMessage()));
    }
  }

  private static void check(Setting<?> setting, SettingValue value) throws ConfigurationException {
    String text = value.text();
    // Startup need not spend time on the defaults, which a test checks.
    if (value.isDefault() || (text.isEmpty() && setting.defaultValue().isEmpty())) {
      return;
    }
    boolean isValid =
        switch (setting.kind()) {
          case TEXT -> !text.isBlank();
          case HOST -> !text.isEmpty() && HostName.isValid(text);
          case HOSTS -> setting.split(text).stream().allMatch(HostName::isValidInCertificate);
          case PATH -> !text.isEmpty();
          case PORT -> isPort(text);
          case BOOLEAN -> text.equals("true") || text.equals("false");
          case LIST, REPEATED -> true;
          case CIDR -> areServiceRanges(text);
          case LOG_FORMAT -> text.equals("text") || text.equals("json");
          case LEVEL -> LEVELS.contains(text.toLowerCase(Locale.ROOT));
          case DURATION -> ConfigDuration.parse(text).filter(Duration::isPositive).isPresent();
          case DURATION_FROM_ZERO ->
              ConfigDuration.parse(text).filter(time -> !time.isNegative()).isPresent();
          case BYTES -> ByteCount.parse(text).isPresent();
          case COUNT -> text.matches("[1-9]\\d{0,8}");
          case NUMBER -> text.matches("\\d{1,6}");
          case SECONDS -> text.matches("\\d{1,18}");
          case RATE -> text.matches("\\d{1,9}(\\.\\d{1,9})?");
        };
    if (!isValid) {
      throw new ConfigurationException(
          value.origin(), "\"" + text + "\" is not " + expected(setting.kind()));
    }
  }

  private static String expected(Setting.Kind kind) {
    return switch (kind) {
      case TEXT -> "a name";
      case HOST -> "a name or an IP address without a port";
      case HOSTS -> "a list of names and IP addresses without ports";
      case PATH -> "a file name";
      case PORT -> "a port: 0 to 65535";
      case BOOLEAN -> "true or false";
      case LIST, REPEATED -> "a list";
      case CIDR ->
          "an IPv4 range of /12 to /30 such as 10.96.0.0/16, an IPv6 range of /64 to /126 such as"
              + " fd00:10:96::/112, or one of each separated by a comma";
      case LEVEL -> "one of error, warn, info, debug, trace";
      case LOG_FORMAT -> "text or json";
      case DURATION, DURATION_FROM_ZERO -> "a duration such as 10s, 30m or 1h30m";
      case BYTES -> "a number of bytes such as 500Mi or 8Gi";
      case COUNT -> "a positive integer";
      case NUMBER, SECONDS -> "a non-negative integer";
      case RATE -> "a number such as 10 or 0.5";
    };
  }

  private static boolean isPort(String text) {
    return text.matches("\\d{1,5}") && Integer.parseInt(text) <= 65_535;
  }

  private static boolean areServiceRanges(String text) {
    int comma = text.indexOf(',');
    if (comma < 0) {
      return isIpv4Range(text) || isIpv6Range(text);
    }
    String first = text.substring(0, comma);
    String second = text.substring(comma + 1);
    return (isIpv4Range(first) && isIpv6Range(second))
        || (isIpv6Range(first) && isIpv4Range(second));
  }

  private static boolean isIpv6Range(String text) {
    return text.indexOf(':') >= 0
        && Cidr.parse(text)
            .filter(
                range ->
                    !range.address().isIpv4() && !range.hasHostBits() && !range.hasLeadingZeros())
            .filter(range -> range.prefixLength() >= 64 && range.prefixLength() <= 126)
            .isPresent();
  }

  private static boolean isIpv4Range(String text) {
    return Cidr.parseIpv4(text)
        .filter(range -> range.prefixLength() >= 12 && range.prefixLength() <= 30)
        .filter(range -> !range.hasHostBits())
        .isPresent();
  }
}
