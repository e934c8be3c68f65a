package io.binnacle.cli.command.credentials;

import io.binnacle.apimachinery.value.TextLists;
import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.command.Arguments;
import io.binnacle.cli.command.Parameter;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;
import java.util.List;

/// The value of `--service-account`.
record ServiceAccountName(String namespace, String name) {
  static final String FLAG = "--service-account";

  static final Parameter PARAMETER =
      Parameter.flag(
          FLAG,
          "NAMESPACE/NAME",
          "Service account to request a token for. Requires a running server.");

  static ServiceAccountName read(Arguments arguments) throws ConfigurationException {
    String account = arguments.get(FLAG);
    if (!account.matches("[a-z0-9.-]+/[a-z0-9.-]+")) {
      throw new ConfigurationException(FLAG, "\"" + account + "\" is not NAMESPACE/NAME");
    }
    int slash = account.indexOf('/');
    return new ServiceAccountName(account.substring(0, slash), account.substring(slash + 1));
  }

  /// @param audiences none for the API server
  String requestToken(ApiClient client, Duration life, List<String> audiences) throws SpiException {
    ObjectValue.Builder spec = ObjectValue.builder().put("expirationSeconds", life.toSeconds());
    if (!audiences.isEmpty()) {
      spec.put("audiences", TextLists.of(audiences));
    }
    ObjectValue request =
        ObjectValue.builder()
            .put("apiVersion", "authentication.k8s.io/v1")
            .put("kind", "TokenRequest")
            .put("spec", spec.build())
            .build();
    return client
        .post("/api/v1/namespaces/" + namespace + "/serviceaccounts/" + name + "/token", request)
        .object()
        .text("status", "token")
        .orElse("");
  }
}
