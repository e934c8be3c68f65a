package io.binnacle.tls;

import io.binnacle.apimachinery.codec.YamlWriter;
import io.binnacle.apimachinery.value.TextLists;
import io.binnacle.files.kubeconfig.KubeconfigEntry;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Builds the TokenRequest of a ServiceAccount, and the kubeconfig with its token.
public record ServiceAccountCredentials(String namespace, String name) {
  /// The most that Kubernetes allows, for clients that read a token once and tests that advance the
  /// clock.
  public static final Duration MAX_LIFETIME = Duration.ofSeconds(1L << 32);

  private static final String CLUSTER = "binnacle";
  private static final Pattern NAMES =
      Pattern.compile("([a-z0-9][a-z0-9.-]*)/([a-z0-9][a-z0-9.-]*)");

  /// @throws IllegalArgumentException if no ServiceAccount can have these names
  public ServiceAccountCredentials {
    if (!NAMES.matcher(namespace + "/" + name).matches()) {
      throw new IllegalArgumentException(
          "\"" + namespace + "/" + name + "\" is not the namespace and name of a ServiceAccount");
    }
  }

  /// Reads `NAMESPACE/NAME`.
  public static Optional<ServiceAccountCredentials> parse(String text) {
    return Optional.of(NAMES.matcher(text))
        .filter(Matcher::matches)
        .map(names -> new ServiceAccountCredentials(names.group(1), names.group(2)));
  }

  public String user() {
    return "system:serviceaccount:" + namespace + ":" + name;
  }

  public String tokenPath() {
    return "/api/v1/namespaces/" + namespace + "/serviceaccounts/" + name + "/token";
  }

  /// @param audiences none for the API server
  public static ObjectValue tokenRequest(List<String> audiences, Duration lifetime) {
    return ObjectValue.builder()
        .put("apiVersion", "authentication.k8s.io/v1")
        .put("kind", "TokenRequest")
        .put(
            "spec",
            ObjectValue.builder()
                .put("audiences", TextLists.of(audiences))
                .put("expirationSeconds", lifetime.toSeconds())
                .build())
        .build();
  }

  /// Returns the token in the server's response to a [#tokenRequest].
  public static String tokenIn(ObjectValue response) {
    return response.text("status", "token").orElseThrow();
  }

  /// Returns a kubeconfig whose context has the ServiceAccount's namespace.
  ///
  /// @param cluster the server, as another kubeconfig has it
  /// @param tokenFile has the same token, for the clients that read it again after a renewal
  public String kubeconfig(KubeconfigEntry cluster, String token, Optional<Path> tokenFile)
      throws SpiException {
    String userName = namespace + "/" + name;
    String contextName = userName + "@" + CLUSTER;
    ObjectValue.Builder user = ObjectValue.builder().put("token", token);
    tokenFile.ifPresent(file -> user.put("tokenFile", file.toString()));
    ObjectValue context =
        ObjectValue.builder()
            .put("cluster", CLUSTER)
            .put("user", userName)
            .put("namespace", namespace)
            .build();
    return YamlWriter.text(
        ObjectValue.builder()
            .put("apiVersion", "v1")
            .put("kind", "Config")
            .put("clusters", named(CLUSTER, "cluster", selfContained(cluster)))
            .put("users", named(userName, "user", user.build()))
            .put("contexts", named(contextName, "context", context))
            .put("current-context", contextName)
            .build());
  }

  private static ObjectValue selfContained(KubeconfigEntry cluster) throws SpiException {
    ObjectValue.Builder copy = ObjectValue.builder();
    for (String field :
        List.of("server", "tls-server-name", "insecure-skip-tls-verify", "proxy-url")) {
      cluster.content().get(field).ifPresent(value -> copy.put(field, value));
    }
    cluster
        .data("certificate-authority")
        .ifPresent(ca -> copy.put("certificate-authority-data", Kubeconfig.base64(ca)));
    return copy.build();
  }

  private static ListValue named(String name, String field, ObjectValue content) {
    return ListValue.of(ObjectValue.of("name", Value.of(name)).with(field, content));
  }
}
