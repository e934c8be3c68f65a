package io.binnacle.clients.webhook;

import io.binnacle.files.kubeconfig.AuthorizationHeader;
import io.binnacle.files.kubeconfig.KubeconfigEntry;
import io.binnacle.kernel.exchange.Header;
import io.binnacle.spi.SpiException;
import io.binnacle.tls.ClientTls;
import java.util.List;
import java.util.Optional;

/// The credentials with which the server calls a webhook.
///
/// @param certificate the client certificate; empty for none
record WebhookUser(AuthorizationHeader authorization, Optional<ClientTls.Credentials> certificate) {
  /// Calls webhooks without credentials.
  static final WebhookUser ANONYMOUS = new WebhookUser(AuthorizationHeader.NONE, Optional.empty());

  /// Fields that client-go supports and this server does not. A configuration that a backup has
  /// restored relies on `exec` being among them.
  private static final List<String> UNSUPPORTED = List.of("exec", "auth-provider", "as");

  /// @throws SpiException that names the file and what is wrong with the user
  static WebhookUser of(KubeconfigEntry user) throws SpiException {
    for (String field : UNSUPPORTED) {
      if (user.content().has(field)) {
        throw user.error(field + " is not supported for webhooks");
      }
    }
    Optional<ClientTls.Credentials> certificate =
        user.clientCertificate(ClientTls.Credentials::new);
    if (certificate.isPresent()) {
      try {
        ClientTls.context(Optional.empty(), certificate);
      } catch (SpiException e) {
        throw user.error(String.valueOf(e.getMessage()));
      }
    }
    return new WebhookUser(
        AuthorizationHeader.of(user).orElse(AuthorizationHeader.NONE), certificate);
  }

  /// Returns the header `Authorization`; empty if the user has neither token nor password.
  Optional<Header> header() throws WebhookException {
    try {
      return authorization.value().map(value -> new Header("Authorization", value));
    } catch (SpiException e) {
      throw new WebhookException(String.valueOf(e.getMessage()), e);
    }
  }

  /// Omits secrets, so that they are not logged.
  @Override
  public String toString() {
    return "WebhookUser[]";
  }
}
