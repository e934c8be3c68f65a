package io.binnacle.cli.command.credentials;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.cli.ServerHere;
import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.command.CommandRun;
import io.binnacle.process.ExitStatus;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.tls.Pki;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CredentialCommandsTest {
  @TempDir Path data;

  @BeforeEach
  void createAuthority() throws Exception {
    Pki.open(data.resolve("pki"), List.of(), Clock.systemUTC())
        .writeAdminKubeconfig(
            data.resolve("admin.kubeconfig"), "https://127.0.0.1:6443", Optional.of("own.name"));
  }

  private CommandRun run(String line) {
    return CommandRun.of(data, line.replace("DATA", data.toString()).split(" ", -1));
  }

  private static String permissions(Path file) throws Exception {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
  }

  /// A user called `true` had to be quoted for kubectl.
  @Test
  void aKubeconfigLeadsThePersonToTheServer() throws Exception {
    CommandRun run =
        run("kubeconfig create --data-dir DATA --user true --group devs --output DATA/kc");
    assertThat(run).isEqualTo(new CommandRun(ExitStatus.CLEAN, "", ""));
    assertThat(permissions(data.resolve("kc"))).isEqualTo("rw-------");
    ObjectValue kubeconfig =
        (ObjectValue) YamlReader.parse(Files.readString(data.resolve("kc"))).value();
    assertThat(kubeconfig.text("current-context")).contains("true@binnacle");
    assertThat(kubeconfig.objects("contexts").getFirst().text("context", "namespace"))
        .contains("default");
    ObjectValue cluster = (ObjectValue) kubeconfig.items("clusters").getFirst();
    assertThat(cluster.text("cluster", "server")).contains("https://127.0.0.1:6443");
    assertThat(cluster.text("cluster", "tls-server-name")).contains("own.name");
    ObjectValue user = (ObjectValue) kubeconfig.items("users").getFirst();
    assertThat(user.text("name")).contains("true");
  }

  @Test
  void aContextSelectsTheClusterOfAServiceAccountOrAUser() throws Exception {
    try (ServerHere server =
        ServerHere.start(data.resolve(".local/share/binnacle/clusters/demo/data"))) {
      ObjectValue account = ObjectValue.empty().withAt(Value.of("operator"), "metadata", "name");
      server.admin().post("/api/v1/namespaces/kube-public/serviceaccounts", account).object();

      assertIdentity(
          "--context demo --service-account kube-public/operator",
          "system:serviceaccount:kube-public:operator",
          "kube-public");
      assertIdentity("--context binnacle-demo --user ann", "ann", "default");
      assertThat(run("kubeconfig create --context demo --service-account default/x").err())
          .contains("\"x\" not found");
      assertThat(
              run("kubeconfig create --kubeconfig DATA/kc --context ann@binnacle --user a").err())
          .contains("is not a named cluster");
    }
  }

  private void assertIdentity(String flags, String user, String namespace) throws Exception {
    CommandRun created = run("kubeconfig create --output DATA/kc " + flags);
    assertThat(created.status()).as(created.err()).isEqualTo(ExitStatus.CLEAN);
    assertThat(created.out()).isEmpty();
    try (ApiClient client = ApiClient.of(data.resolve("kc"))) {
      ObjectValue review =
          client
              .post("/apis/authentication.k8s.io/v1/selfsubjectreviews", ObjectValue.empty())
              .object();
      assertThat(review.text("status", "userInfo", "username")).contains(user);
      assertThat(client.namespace()).isEqualTo(namespace);
    }
  }

  @Test
  void aMissingKubeconfigSuggestsNamedClustersUnlessADirectoryIsSet() {
    assertThat(run("kubeconfig").err()).endsWith("run \"binnacle cluster kubeconfig\"\n");
    assertThat(run("kubeconfig --data-dir DATA/other").err()).endsWith("at first startup\n");
  }

  @Test
  void aStaticTokenIsAddedToTheFile() throws Exception {
    Path file = Files.writeString(data.resolve("tokens.csv"), "t1,old,1");
    CommandRun run =
        run("token create --user ann --group a --group b --token-auth-file DATA/tokens.csv");
    assertThat(run.out()).matches("[\\w-]{43}\n");
    assertThat(Files.readString(file))
        .isEqualTo("t1,old,1\n" + run.out().strip() + ",\"ann\",\"ann\",\"a,b\"\n");

    run("token create --user ann --token-auth-file DATA/new.csv");
    assertThat(permissions(data.resolve("new.csv"))).isEqualTo("rw-------");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "kubeconfig create --data-dir DATA | --user: is required; specify the username, or use --service-account",
        "kubeconfig create --service-account a/b --group c | --service-account: cannot be combined with --user or --group",
        "kubeconfig create --data-dir DATA/x --user a | DATA/x has no admin.kubeconfig;"
            + " the server creates it when it first starts",
        "kubeconfig create --data-dir DATA --user a --duration 1 | --duration: \"1\" is not a"
            + " duration such as 10m or 720h",
        "kubeconfig create --data-dir DATA --user a --server x:1 | --server: \"x:1\" is not"
            + " https://HOST:PORT",
        "kubeconfig create --data-dir DATA --user a --output DATA/x/y | --output DATA/x/y: cannot"
            + " be written: there is no such file or directory",
        "token create | --service-account, --user: specify one of these flags",
        "token create --user a | --token-auth-file: is required; specify the static token file that"
            + " the server reads",
        "token create --user a --duration 1h | --duration: static tokens do not expire; \"binnacle"
            + " kubeconfig create\" creates credentials that do",
        "token create --service-account a | --service-account: \"a\" is not NAMESPACE/NAME",
      })
  void aMistakeIsNamed(String line, String message) {
    assertThat(run(line))
        .isEqualTo(
            new CommandRun(
                ExitStatus.USAGE,
                "",
                "binnacle: " + message.replace("DATA", data.toString()) + "\n"));
  }
}
