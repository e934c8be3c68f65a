package io.binnacle.cli.command.credentials;

import io.binnacle.apimachinery.codec.YamlWriter;
import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.command.TargetServer;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/// Creates a self-contained kubeconfig with a ServiceAccount's token and namespace.
final class ServiceAccountKubeconfig {
  private static final String CLUSTER = "binnacle";

  private ServiceAccountKubeconfig() {}

  /// @param server the server's URL; empty for the one that issues the token
  static String create(CommandCall call, Optional<String> server) throws SpiException {
    ServiceAccountName account = ServiceAccountName.read(call.arguments());
    Duration life = DurationFlag.read(call.arguments());
    ObjectValue cluster =
        TargetServer.kubeconfig(call.configuration(), call.environment())
            .currentCluster()
            .content();
    try (ApiClient client = call.client()) {
      ObjectValue.Builder connection =
          ObjectValue.builder().put("server", server.orElse(client.server()));
      client
          .ca()
          .ifPresent(
              ca ->
                  connection.put(
                      "certificate-authority-data",
                      Base64.getEncoder().encodeToString(ca.getBytes(StandardCharsets.UTF_8))));
      for (String field : List.of("tls-server-name", "insecure-skip-tls-verify", "proxy-url")) {
        cluster.get(field).ifPresent(value -> connection.put(field, value));
      }
      return text(connection.build(), account, account.requestToken(client, life, List.of()));
    }
  }

  private static String text(ObjectValue cluster, ServiceAccountName account, String token) {
    String user = account.namespace() + "/" + account.name();
    String contextName = user + "@" + CLUSTER;
    ObjectValue context =
        ObjectValue.builder()
            .put("cluster", CLUSTER)
            .put("user", user)
            .put("namespace", account.namespace())
            .build();
    return YamlWriter.text(
        ObjectValue.builder()
            .put("apiVersion", "v1")
            .put("kind", "Config")
            .put("clusters", named(CLUSTER, "cluster", cluster))
            .put("users", named(user, "user", ObjectValue.of("token", Value.of(token))))
            .put("contexts", named(contextName, "context", context))
            .put("current-context", contextName)
            .build());
  }

  private static ListValue named(String name, String field, ObjectValue content) {
    return ListValue.of(ObjectValue.of("name", Value.of(name)).with(field, content));
  }
}
