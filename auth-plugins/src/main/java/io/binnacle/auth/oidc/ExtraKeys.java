package io.binnacle.auth.oidc;

import java.util.Locale;
import java.util.regex.Pattern;

/// Validates the keys of a user's `extra`: lowercase paths with a domain as their prefix.
final class ExtraKeys {
  private static final String LABEL = "[a-z0-9]([-a-z0-9]*[a-z0-9])?";
  private static final String SUBDOMAIN = LABEL + "(\\." + LABEL + ")*";
  private static final String PATH = "[A-Za-z0-9/\\-._~%!$&'()*+,;=:]+";
  private static final Pattern DOMAIN_PATTERN = Pattern.compile(SUBDOMAIN);
  private static final Pattern PATH_PATTERN = Pattern.compile(PATH);
  private static final int MAX_DOMAIN = 253;

  private ExtraKeys() {}

  static void check(String key, String path, FieldErrors errors) {
    checkForm(key, path, errors);
    if (!key.equals(key.toLowerCase(Locale.ROOT))) {
      errors.invalid(path, key, "must be lowercase");
    }
    String domain = key.contains("/") ? key.substring(0, key.indexOf('/')) : "";
    if (("." + domain).endsWith(".kubernetes.io") || ("." + domain).endsWith(".k8s.io")) {
      errors.invalid(
          path, key, "k8s.io, kubernetes.io and their subdomains are reserved for Kubernetes use");
    }
  }

  private static void checkForm(String key, String path, FieldErrors errors) {
    if (key.isEmpty()) {
      errors.required(path, "");
      return;
    }
    int slash = key.indexOf('/');
    if (slash <= 0 || slash == key.length() - 1) {
      errors.invalid(path, key, "must be a domain-prefixed path (such as \"acme.io/foo\")");
      return;
    }
    String domain = key.substring(0, slash);
    if (domain.length() > MAX_DOMAIN) {
      errors.invalid(path, domain, "must be no more than " + MAX_DOMAIN + " bytes");
    }
    if (!DOMAIN_PATTERN.matcher(domain).matches()) {
      errors.invalid(
          path,
          domain,
          "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-'"
              + " or '.', and must start and end with an alphanumeric character (e.g."
              + " 'example.com', regex used for validation is '"
              + SUBDOMAIN
              + "')");
    }
    String pathOfKey = key.substring(slash + 1);
    if (!PATH_PATTERN.matcher(pathOfKey).matches()) {
      errors.invalid(path, pathOfKey, "Invalid path (regex used for validation is '" + PATH + "')");
    }
  }
}
