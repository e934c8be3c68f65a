package io.binnacle.transport.webhook;

import io.binnacle.kernel.exchange.Header;
import io.binnacle.transport.tls.ClientTls;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Optional;

/// The credentials with which the server calls a webhook.
///
/// @param authorization the value of the header `Authorization`; empty for none
/// @param tokenFile a file with a bearer token, which is read for each call, since tokens expire;
///   empty for none
/// @param certificate the client certificate; empty for none
record WebhookUser(
    Optional<String> authorization,
    Optional<Path> tokenFile,
    Optional<ClientTls.Credentials> certificate) {
  /// Calls webhooks without credentials.
  static final WebhookUser ANONYMOUS =
      new WebhookUser(Optional.empty(), Optional.empty(), Optional.empty());

  static String bearer(String token) {
    return "Bearer " + token;
  }

  static String basic(String name, String password) {
    byte[] pair = (name + ":" + password).getBytes(StandardCharsets.UTF_8);
    return "Basic " + Base64.getEncoder().encodeToString(pair);
  }

  /// Returns the header `Authorization`; empty if the user has neither token nor password.
  Optional<Header> header() throws WebhookException {
    Optional<String> value = authorization;
    if (tokenFile.isPresent()) {
      value = Optional.of(bearer(readToken(tokenFile.get())));
    }
    return value.map(credentials -> new Header("Authorization", credentials));
  }

  private static String readToken(Path file) throws WebhookException {
    String token;
    try {
      token = Files.readString(file).strip();
    } catch (IOException e) {
      throw new WebhookException("failed to read token file \"" + file + "\": " + e, e);
    }
    if (token.isEmpty()) {
      throw new WebhookException("read empty token from file \"" + file + "\"");
    }
    return token;
  }

  /// Omits secrets, so that they are not logged.
  @Override
  public String toString() {
    return "WebhookUser[]";
  }
}
