package io.binnacle.auth.oidc;

import io.binnacle.spi.Default;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The configuration of the authenticator: either a file with an AuthenticationConfiguration, or
/// the settings of one issuer, which are named after kube-apiserver's flags `--oidc-*`.
///
/// @param configFile an AuthenticationConfiguration file, as an alternative to the other keys
/// @param issuerUrl the HTTPS URL of the OIDC provider
/// @param clientId the client ID that tokens must have as their audience
/// @param caFile the CA bundle for the provider's certificate; defaults to Java's trusted CAs
/// @param usernameClaim the claim to use as the username
/// @param usernamePrefix the prefix for usernames; `-` disables it. Defaults to the issuer URL
///   followed by `#`, or to no prefix for the claim `email`
/// @param groupsClaim the claim to use as the user's groups
/// @param groupsPrefix the prefix for group names
/// @param signingAlgs the accepted signing algorithms
/// @param requiredClaims the claims and values that tokens must contain
public record OidcConfiguration(
    Optional<Path> configFile,
    Optional<String> issuerUrl,
    Optional<String> clientId,
    Optional<Path> caFile,
    @Default("sub") String usernameClaim,
    @Default("") String usernamePrefix,
    @Default("") String groupsClaim,
    @Default("") String groupsPrefix,
    @Default("RS256") List<String> signingAlgs,
    Map<String, String> requiredClaims) {
  private static final List<String> ALGORITHMS =
      List.of("ES256", "ES384", "ES512", "PS256", "PS384", "PS512", "RS256", "RS384", "RS512");

  public OidcConfiguration {
    if (configFile.isPresent() && (issuerUrl.isPresent() || clientId.isPresent())) {
      throw new IllegalArgumentException("config-file and issuer-url are mutually exclusive");
    }
    if (configFile.isEmpty() && (issuerUrl.isEmpty() || clientId.isEmpty())) {
      throw new IllegalArgumentException(
          "set either config-file, or both issuer-url and client-id");
    }
    for (String algorithm : signingAlgs) {
      if (!ALGORITHMS.contains(algorithm)) {
        throw new IllegalArgumentException(
            "unsupported signing alg: \""
                + algorithm
                + "\"; supported algorithms are "
                + ALGORITHMS);
      }
    }
  }

  /// Returns the files on which the configuration depends.
  List<Path> files() {
    return Stream.concat(configFile.stream(), caFile.stream()).toList();
  }

  /// Returns the current content of `configFile`; empty if there is no such file.
  Optional<byte[]> content() throws SpiException {
    return configFile.isEmpty() ? Optional.empty() : Optional.of(readBytes(configFile.get()));
  }

  private static byte[] readBytes(Path file) throws SpiException {
    try {
      return Files.readAllBytes(file);
    } catch (IOException e) {
      throw SpiException.misconfigured(file + ": cannot be read: " + e);
    }
  }

  /// Returns the algorithms that tokens may be signed with. With a configuration file these are all
  /// supported ones, as in kube-apiserver.
  List<String> algorithms() {
    return configFile.isPresent() ? ALGORITHMS : signingAlgs;
  }

  /// Returns the prefix of error messages: the name of the file, if there is one.
  String messagePrefix() {
    return configFile.map(file -> file + ": ").orElse("");
  }

  /// Returns a well-typed AuthenticationConfiguration.
  ObjectValue read(PluginContext context) throws SpiException {
    if (configFile.isEmpty()) {
      return ObjectValue.of("jwt", ListValue.of(jwt()));
    }
    try {
      ObjectValue file = context.readFile(configFile.get());
      AuthenticationConfiguration.checkFields(file);
      return file;
    } catch (SpiException e) {
      String message = String.valueOf(e.getMessage());
      throw message.startsWith(messagePrefix())
          ? e
          : SpiException.misconfigured(messagePrefix() + message);
    }
  }

  private ObjectValue jwt() throws SpiException {
    String url = issuerUrl.orElseThrow();
    String prefix =
        switch (usernamePrefix) {
          case "-" -> "";
          case "" -> usernameClaim.equals("email") ? "" : url + "#";
          default -> usernamePrefix;
        };
    ObjectValue issuer =
        texts("url", url, "certificateAuthority", certificateAuthority())
            .with("audiences", ListValue.of(Value.of(clientId.orElseThrow())));
    List<Value> rules = new ArrayList<>();
    requiredClaims.forEach(
        (name, value) -> rules.add(texts("claim", name, "requiredValue", value)));
    ObjectValue mappings =
        ObjectValue.of("username", texts("claim", usernameClaim, "prefix", prefix))
            .with("groups", texts("claim", groupsClaim, "prefix", groupsPrefix));
    return ObjectValue.of("issuer", issuer)
        .with("claimValidationRules", new ListValue(rules))
        .with("claimMappings", mappings);
  }

  private static ObjectValue texts(String name, String text, String otherName, String otherText) {
    return ObjectValue.builder().put(name, text).put(otherName, otherText).build();
  }

  private String certificateAuthority() throws SpiException {
    return caFile.isEmpty() ? "" : new String(readBytes(caFile.get()), StandardCharsets.ISO_8859_1);
  }
}
