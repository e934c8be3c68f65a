package io.binnacle.settings;

/// The value of a setting and its source.
///
/// @param text the value; lists are separated by commas
/// @param origin the flag, variable or key of a file that the value comes from, or `default`
public record SettingValue(String text, String origin) {
  static final String DEFAULT = "default";

  public boolean isDefault() {
    return origin.equals(DEFAULT);
  }
}
