package io.binnacle.transport.tls;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.spi.value.Value;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A kubeconfig for one server and one user. Its context sets the namespace, because some clients,
/// such as fabric8, have no default.
///
/// @param server the server
/// @param user the name of the user in the file
/// @param certificate the user's certificate, as PEM
/// @param key the user's key, as PEM
record Kubeconfig(Target server, String user, String certificate, String key) {
  static final String ADMIN = "admin";

  private static final Pattern SERVER = Pattern.compile("(?m)^ +server: (\\S+)$");
  private static final Pattern AUTHORITY =
      Pattern.compile("(?m)^ +certificate-authority-data: (\\S+)$");
  private static final Pattern TLS_SERVER_NAME = Pattern.compile("(?m)^ +tls-server-name: (\\S+)$");

  /// The server that a kubeconfig leads to.
  ///
  /// @param url the server's URL
  /// @param authority the CA certificate that verifies the server's certificate, as PEM
  /// @param tlsServerName the name that the server's certificate must have; empty for that in the
  ///   URL
  record Target(String url, String authority, Optional<String> tlsServerName) {

    /// Reads the server from a kubeconfig that a server wrote; empty if the file has another form.
    static Optional<Target> find(String kubeconfig) {
      Matcher url = SERVER.matcher(kubeconfig);
      Matcher authority = AUTHORITY.matcher(kubeconfig);
      Matcher tlsServerName = TLS_SERVER_NAME.matcher(kubeconfig);
      return url.find() && authority.find()
          ? Optional.of(
              new Target(
                  url.group(1),
                  new String(
                      Base64.getDecoder().decode(authority.group(1)), StandardCharsets.US_ASCII),
                  tlsServerName.find() ? Optional.of(tlsServerName.group(1)) : Optional.empty()))
          : Optional.empty();
    }
  }

  String text() {
    return """
    apiVersion: v1
    kind: Config
    clusters:
    - name: binnacle
      cluster:
        server: %s
        certificate-authority-data: %s
    %susers:
    - name: %s
      user:
        client-certificate-data: %s
        client-key-data: %s
    contexts:
    - name: %s
      context:
        cluster: binnacle
        user: %s
        namespace: default
    current-context: %s
    """
        .formatted(
            server.url(),
            base64(server.authority()),
            server.tlsServerName().map(name -> "    tls-server-name: " + name + "\n").orElse(""),
            quoted(user),
            base64(certificate),
            base64(key),
            quoted(user + "@binnacle"),
            quoted(user),
            quoted(user + "@binnacle"));
  }

  /// Quotes user names, which YAML might otherwise read as another type.
  private String quoted(String name) {
    return user.equals(ADMIN) ? name : JsonWriter.text(Value.of(name));
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }

  /// Omits the key, so that it is not logged.
  @Override
  public String toString() {
    return "Kubeconfig[" + user + " at " + server.url() + "]";
  }
}
