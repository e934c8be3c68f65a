package io.binnacle.tls;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.files.kubeconfig.KubeconfigEntry;
import io.binnacle.files.kubeconfig.KubeconfigFiles;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.Value;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Optional;

/// A kubeconfig for one server and one user. Its context sets the namespace, because some clients,
/// such as fabric8, have no default.
///
/// @param server the server
/// @param user the name of the user in the file
/// @param certificate the user's certificate, as PEM
/// @param key the user's key, as PEM
record Kubeconfig(Target server, String user, String certificate, String key) {
  static final String ADMIN = "admin";

  /// The server that a kubeconfig leads to.
  ///
  /// @param url the server's URL
  /// @param ca the CA certificate that verifies the server's certificate, as PEM
  /// @param tlsServerName the name that the server's certificate must have; empty for that in the
  ///   URL
  record Target(String url, String ca, Optional<String> tlsServerName) {

    /// Reads the server from a kubeconfig that a server wrote; empty if the file has another form.
    static Optional<Target> find(Path file, String text) {
      try {
        KubeconfigEntry cluster = KubeconfigFiles.parse(file, text).currentCluster();
        Optional<String> url = cluster.text("server");
        Optional<String> ca = cluster.inlineData("certificate-authority");
        return url.isPresent() && ca.isPresent()
            ? Optional.of(new Target(url.get(), ca.get(), cluster.text("tls-server-name")))
            : Optional.empty();
      } catch (SpiException notAKubeconfig) {
        return Optional.empty();
      }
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
            scalar(server.url()),
            base64(server.ca()),
            server
                .tlsServerName()
                .map(name -> "    tls-server-name: " + scalar(name) + "\n")
                .orElse(""),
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

  /// Quotes a value that could otherwise add fields. It may come from another user's file.
  private static String scalar(String text) {
    return text.matches("[a-z][-\\w.:/\\[\\]]*[\\w/]") ? text : JsonWriter.text(Value.of(text));
  }

  static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }

  /// Omits the key, so that it is not logged.
  @Override
  public String toString() {
    return "Kubeconfig[" + user + " at " + server.url() + "]";
  }
}
