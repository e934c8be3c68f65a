package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.distribution.server.Arrangement;
import io.binnacle.distribution.server.Served;
import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// kubectl as users of an OpenID provider.
@Tag(Tier.FULL)
@Tag(Suite.CLIENTS)
class OpenIdConnectIT {
  private static final Pattern TOKEN = Pattern.compile("\"token\":\"([^\"]+)\"");

  @TempDir Path folder;

  private static String token(OpenIdProvider provider, String user, String client, Path folder)
      throws Exception {
    ProcessResult login =
        ProcessResult.of(
            provider.login(user, client), folder, Map.of(), "", Duration.ofSeconds(30));
    Matcher token = TOKEN.matcher(login.out());
    assertThat(token.find()).as(login.err()).isTrue();
    return token.group(1);
  }

  @Test
  void usersOfTheProviderAreAuthenticated() throws Exception {
    try (OpenIdProvider provider = new OpenIdProvider(folder);
        Served server =
            Arrangement.alone("memory")
                .start(
                    folder,
                    "--oidc-issuer-url=" + provider.issuer(),
                    "--oidc-client-id=kubernetes",
                    "--oidc-ca-file=" + provider.certificate(),
                    "--oidc-username-prefix=oidc:",
                    "--oidc-groups-claim=groups",
                    "--oidc-groups-prefix=oidc:")) {
      Kubectl kubectl = new Kubectl(GoProgram.KUBECTL.path(), server, folder, "default");
      kubectl.ok("create", "role", "readers", "--verb=list", "--resource=pods");
      kubectl.ok("create", "rolebinding", "devs", "--role=readers", "--group=oidc:devs");

      // An exec plugin of a kubeconfig logs in.
      String plugin =
          "--kubeconfig=" + kubeconfig(kubectl, server, provider.login("jane", "kubernetes"));
      assertThat(kubectl.ok(plugin, "auth", "whoami", "-o", "jsonpath={.status.userInfo}"))
          .isEqualTo(
              "{\"groups\":[\"oidc:devs\",\"oidc:ops\",\"system:authenticated\"],"
                  + "\"username\":\"oidc:jane\"}");
      kubectl.ok(plugin, "get", "pods");
      assertThat(kubectl.fails(plugin, "get", "secrets"))
          .contains("User \"oidc:jane\" cannot list resource \"secrets\"");

      // A token of the same provider for somebody else is refused, and only the log says why.
      String foreign = token(provider, "jane", "other", folder);
      String anonymous = "--kubeconfig=" + kubeconfig(kubectl, server, List.of());
      assertThat(kubectl.fails(anonymous, "--token=" + foreign, "get", "pods"))
          .contains("You must be logged in to the server")
          .doesNotContain("audience");
      assertThat(server.log()).contains("expected audience in [\"kubernetes\"] got [\"other\"]");
      assertThat(
              kubectl.ok(
                  anonymous,
                  "--token=" + token(provider, "bob", "kubernetes", folder),
                  "auth",
                  "whoami",
                  "-o",
                  "jsonpath={.status.userInfo.username}"))
          .isEqualTo("oidc:bob");
    }
  }

  /// @param login the command of the exec plugin; empty for a user without credentials
  private static String kubeconfig(Kubectl kubectl, Served server, List<String> login)
      throws Exception {
    String user =
        login.isEmpty()
            ? "{}"
            : """
            {exec: {apiVersion: client.authentication.k8s.io/v1, interactiveMode: Never,
              command: "%s", args: ["%s"]}}\
            """
                .formatted(login.getFirst(), String.join("\", \"", login.subList(1, login.size())));
    return kubectl.file(
        login.isEmpty() ? "nobody.kubeconfig" : "exec.kubeconfig",
        """
        apiVersion: v1
        kind: Config
        current-context: c
        contexts: [{name: c, context: {cluster: c, user: u}}]
        clusters: [{name: c, cluster: {server: "%s", certificate-authority: "%s"}}]
        users: [{name: u, user: %s}]
        """
            .formatted(server.address(), server.authority(), user));
  }
}
