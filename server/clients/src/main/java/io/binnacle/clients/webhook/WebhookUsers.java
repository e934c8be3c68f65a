package io.binnacle.clients.webhook;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.files.kubeconfig.KubeconfigEntry;
import io.binnacle.files.kubeconfig.KubeconfigFiles;
import io.binnacle.spi.SpiException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// The credentials for webhooks, from a kubeconfig file. The name of each user in the file is the
/// address of the webhooks that it is for. Thread-safe.
public final class WebhookUsers {
  private static final String HTTPS_PORT = ":443";
  private static final String ANY = "*";

  private final Map<String, WebhookUser> byName;
  private final String defaultUser;

  /// @param defaultUser the name of the user for all other webhooks; may be missing in `byName`
  private WebhookUsers(Map<String, WebhookUser> byName, String defaultUser) {
    this.byName = byName;
    this.defaultUser = defaultUser;
  }

  /// Returns no credentials for any webhook.
  public static WebhookUsers none() {
    return new WebhookUsers(Map.of(), "");
  }

  /// Reads a kubeconfig file, and the certificates that it refers to.
  ///
  /// @throws SpiException that names the file and what is wrong with it
  public static WebhookUsers read(Path kubeconfig) throws SpiException {
    KubeconfigFiles file = KubeconfigFiles.read(kubeconfig);
    Map<String, WebhookUser> users = new HashMap<>();
    for (Map.Entry<String, KubeconfigEntry> user : file.users().entrySet()) {
      users.put(user.getKey(), WebhookUser.of(user.getValue()));
    }
    Optional<KubeconfigEntry> context = file.findCurrentContext();
    return new WebhookUsers(
        HashTables.copyOf(users), context.isPresent() ? context.get().text("user").orElse("") : "");
  }

  /// Returns the credentials for a webhook by the rules of kube-apiserver. Takes the first of these
  /// users that exists: `host:port`; a wildcard such as `*.example.com:443`; for port 443, the same
  /// two without the port; `*`; the user of the current context.
  ///
  /// @param target host and port of the webhook
  WebhookUser find(String target) {
    return findByAddress(target)
        .or(
            () ->
                target.endsWith(HTTPS_PORT)
                    ? findByAddress(target.substring(0, target.length() - HTTPS_PORT.length()))
                    : Optional.empty())
        .or(() -> Optional.ofNullable(byName.get(ANY)))
        .or(() -> Optional.ofNullable(byName.get(defaultUser)))
        .orElse(WebhookUser.ANONYMOUS);
  }

  private Optional<WebhookUser> findByAddress(String target) {
    WebhookUser exact = byName.get(target);
    if (exact != null) {
      return Optional.of(exact);
    }
    for (int dot = target.indexOf('.'); dot >= 0; dot = target.indexOf('.', dot + 1)) {
      WebhookUser user = byName.get(ANY + target.substring(dot));
      if (user != null) {
        return Optional.of(user);
      }
    }
    return Optional.empty();
  }
}
