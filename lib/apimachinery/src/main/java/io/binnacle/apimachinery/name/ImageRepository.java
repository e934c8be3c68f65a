package io.binnacle.apimachinery.name;

import java.util.regex.Pattern;

/// Validates the prefix of image names, such as `registry.example.com:5000/k8s`.
public final class ImageRepository {
  private static final Pattern FORM =
      Pattern.compile(
          "([A-Za-z0-9][A-Za-z0-9.-]*|\\[[0-9A-Fa-f:]+])(:\\d{1,5})?(/[a-z0-9][a-z0-9._-]*)*");

  private ImageRepository() {}

  /// Whether a text has the form `HOST[:PORT][/PATH]`.
  public static boolean isValid(String repository) {
    return FORM.matcher(repository).matches();
  }
}
