package io.binnacle.auth.oidc;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// An `apiserver.config.k8s.io AuthenticationConfiguration`; its three versions have the same
/// fields. Texts that are missing are empty, as in Go. Immutable.
///
/// @param jwt the issuers of tokens
/// @param anonymous the section `anonymous` as it stands in the file
record AuthenticationConfiguration(List<JwtConfiguration> jwt, Optional<ObjectValue> anonymous) {
  private static final String GROUP = "apiserver.config.k8s.io/";
  private static final Set<String> VERSIONS = Set.of("v1", "v1beta1", "v1alpha1");

  /// An issuer of tokens, with the rules that validate its tokens and map their claims to a user.
  record JwtConfiguration(
      Issuer issuer,
      List<ClaimValidationRule> claimValidationRules,
      ClaimMappings claimMappings,
      List<UserValidationRule> userValidationRules) {}

  record Issuer(
      String url,
      String discoveryUrl,
      String certificateAuthority,
      List<String> audiences,
      String audienceMatchPolicy,
      String egressSelectorType) {}

  record ClaimValidationRule(
      String claim, String requiredValue, String expression, String message) {}

  record ClaimMappings(
      ClaimOrExpression username,
      ClaimOrExpression groups,
      ClaimOrExpression uid,
      List<ExtraMapping> extra) {}

  /// @param prefix the prefix for the claim's value; `Optional.empty` if the file does not set it,
  ///   which differs from an empty prefix
  record ClaimOrExpression(String claim, Optional<String> prefix, String expression) {
    static final ClaimOrExpression NONE = new ClaimOrExpression("", Optional.empty(), "");

    static ClaimOrExpression claim(String claim, String prefix) {
      return new ClaimOrExpression(claim, Optional.of(prefix), "");
    }
  }

  record ExtraMapping(String key, String valueExpression) {}

  record UserValidationRule(String expression, String message) {}

  /// Reads the content of a file.
  ///
  /// @throws SpiException when the kind is another one, or a field is unknown or has a wrong type
  static AuthenticationConfiguration of(ObjectValue file) throws SpiException {
    String version = file.text("apiVersion").orElse("");
    String kind = file.text("kind").orElse("");
    boolean isKnown =
        kind.equals("AuthenticationConfiguration")
            && version.startsWith(GROUP)
            && VERSIONS.contains(version.substring(GROUP.length()));
    if (!isKnown) {
      throw SpiException.misconfigured(
          kind.isEmpty() || version.isEmpty()
              ? "apiVersion and kind are required: " + GROUP + "v1 and AuthenticationConfiguration"
              : "no kind \"" + kind + "\" is registered for version \"" + version + "\"");
    }
    ConfigurationFields.check(file);
    return new AuthenticationConfiguration(
        objects(file, "jwt").stream().map(AuthenticationConfiguration::jwt).toList(),
        file.object("anonymous"));
  }

  private static JwtConfiguration jwt(ObjectValue item) {
    ObjectValue issuer = item.object("issuer").orElse(ObjectValue.empty());
    ObjectValue mappings = item.object("claimMappings").orElse(ObjectValue.empty());
    return new JwtConfiguration(
        new Issuer(
            text(issuer, "url"),
            text(issuer, "discoveryURL"),
            text(issuer, "certificateAuthority"),
            issuer.items("audiences").stream()
                .map(audience -> audience instanceof TextValue(String name) ? name : "")
                .toList(),
            text(issuer, "audienceMatchPolicy"),
            text(issuer, "egressSelectorType")),
        objects(item, "claimValidationRules").stream()
            .map(
                rule ->
                    new ClaimValidationRule(
                        text(rule, "claim"),
                        text(rule, "requiredValue"),
                        text(rule, "expression"),
                        text(rule, "message")))
            .toList(),
        new ClaimMappings(
            claimOrExpression(mappings, "username"),
            claimOrExpression(mappings, "groups"),
            claimOrExpression(mappings, "uid"),
            objects(mappings, "extra").stream()
                .map(extra -> new ExtraMapping(text(extra, "key"), text(extra, "valueExpression")))
                .toList()),
        objects(item, "userValidationRules").stream()
            .map(rule -> new UserValidationRule(text(rule, "expression"), text(rule, "message")))
            .toList());
  }

  private static ClaimOrExpression claimOrExpression(ObjectValue mappings, String name) {
    ObjectValue claimOrExpression = mappings.object(name).orElse(ObjectValue.empty());
    return new ClaimOrExpression(
        text(claimOrExpression, "claim"),
        claimOrExpression.text("prefix"),
        text(claimOrExpression, "expression"));
  }

  private static String text(ObjectValue object, String name) {
    return object.text(name).orElse("");
  }

  private static List<ObjectValue> objects(ObjectValue object, String name) {
    return object.items(name).stream()
        .map(item -> item instanceof ObjectValue found ? found : ObjectValue.empty())
        .toList();
  }
}
