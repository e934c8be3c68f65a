package io.binnacle.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.cli.ServerHere;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TargetServerTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          exec | {apiVersion: client.authentication.k8s.io/v1, command: login}
          tokenFile | token
          client-key | key
          """)
  void aDataDirectoryCannotRunProgramsOrReadOtherFiles(String field, String value)
      throws Exception {
    Files.writeString(
        folder.resolve(TargetServer.ADMIN_KUBECONFIG),
        """
        current-context: c
        contexts: [{name: c, context: {cluster: k, user: u}}]
        clusters: [{name: k, cluster: {server: "https://"}}]
        users: [{name: u, user: {%s: %s}}]
        """
            .formatted(field, value));
    CommandRun run = CommandRun.of(folder, "history", "pod/a", "--data-dir=" + folder);
    assertThat(run.err()).contains(field + " is set, which a server never writes");
  }

  /// Each server's URL is invalid, so that the error tells which one was selected.
  private void writeKubeconfig(String file, String... contexts) throws Exception {
    StringBuilder entries = new StringBuilder();
    for (String name : contexts) {
      entries.append(
          "{name: %1$s, context: {cluster: %1$s}, cluster: {server: to-%1$s}},".formatted(name));
    }
    Files.createDirectories(folder.resolve(file).getParent());
    Files.writeString(
        folder.resolve(file),
        "{current-context: %s, contexts: [%s], clusters: [%<s]}".formatted(contexts[0], entries));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          status | "to-current"
          doctor | "to-current"
          status --data-dir misspelled | kubeconfig not found
          status --context other | "to-other"
          history pod/a --context other | "to-other"
          doctor --context staging | "to-named"
          ui --context binnacle-staging | "to-named"
          status --context ../clusters/staging | is neither a context nor a named cluster
          status --context= | --context: must not be empty
          certs renew --context staging | clusters/staging/data
          certs renew --context other | --context: selects a cluster whose data directory is unknown
          restore f --context staging | --context: has no effect here
          restore f --kubeconfig prod | --kubeconfig: has no effect here
          cluster stop --context staging | select the cluster with --name
          kubeconfig --name staging | --name: does not select a cluster here
          """)
  void commandsFindTheSelectedClusterOrFail(String command, String message) throws Exception {
    writeKubeconfig(".kube/config", "current", "other");
    writeKubeconfig(".local/share/binnacle/clusters/staging/data/admin.kubeconfig", "named");

    CommandRun run = CommandRun.of(folder, Map.of("HOME", "" + folder), command.split(" ", -1));

    assertThat(run.err()).contains(message);
  }

  @ParameterizedTest
  @ValueSource(strings = {"ui --context=", "history pod/a --context=", "doctor --context="})
  void rejectsEmptyContextWhenKubeconfigVariableIsSet(String command) throws Exception {
    writeKubeconfig("config", "current");
    Map<String, String> variables =
        Map.of("HOME", "" + folder, "KUBECONFIG", "" + folder.resolve("config"));

    CommandRun run = CommandRun.of(folder, variables, command.split(" ", -1));

    assertThat(run.err()).contains("--context: must not be empty");
  }

  @ParameterizedTest
  @ValueSource(strings = {"backup f", "doctor", "ui", "history pod/a", "run pod/a -- true"})
  void explicitTargetsNeverFallBack(String command) throws Exception {
    writeKubeconfig("config", "current");
    writeKubeconfig("data/admin.kubeconfig", "local");
    String config = folder.resolve("config").toString();
    String data = folder.resolve("data").toString();

    assertThat(run(command, "KUBECONFIG", config, "--data-dir=typo"))
        .contains("typo/admin.kubeconfig: kubeconfig not found; check --data-dir");
    assertThat(run(command, "BINNACLE_KUBECONFIG", config, "--data-dir=typo"))
        .contains("typo/admin.kubeconfig: kubeconfig not found; check --data-dir");
    assertThat(run(command, "BINNACLE_DATA_DIR", "typo", "--log-level=info"))
        .contains("kubeconfig not found; check BINNACLE_DATA_DIR");
    assertThat(run(command, "KUBECONFIG", config, "--kubeconfig="))
        .contains("--kubeconfig: must not be empty");
    assertThat(run(command, "BINNACLE_DATA_DIR", data, "--kubeconfig=" + config))
        .contains("BINNACLE_DATA_DIR: selects to-local", "--kubeconfig selects another cluster");
    assertThat(run(command, "KUBECONFIG", config, "--data-dir=" + data)).contains("\"to-local\"");
    assertThat(run(command, "BINNACLE_DATA_DIR", "empty-volume", "--kubeconfig=" + config))
        .contains("\"to-current\"");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "certs renew",
        "certs renew-ca",
        "kubeconfig",
        "certs etcd-client a --out-dir=out"
      })
  void commandsForFilesFollowTheVariables(String command) throws Exception {
    writeKubeconfig("config", "current");
    writeKubeconfig(".local/share/binnacle/clusters/staging/data/admin.kubeconfig", "named");
    String[] words = command.split(" ", -1);

    CommandRun remote =
        CommandRun.of(folder, Map.of("BINNACLE_KUBECONFIG", "" + folder.resolve("config")), words);
    CommandRun named =
        CommandRun.of(folder, Map.of("HOME", "" + folder, "BINNACLE_CONTEXT", "staging"), words);

    assertThat(remote.err())
        .contains("BINNACLE_KUBECONFIG: selects a cluster whose data directory");
    assertThat(named.out() + named.err()).containsAnyOf("clusters/staging/data", "to-named");
  }

  private String run(String command, String variable, String value, String flag) {
    String[] words = command.replaceFirst(" |$", " " + flag + " ").strip().split(" ", -1);
    CommandRun run = CommandRun.of(folder, Map.of(variable, value), words);
    assertThat(run.status()).as(run.err()).isEqualTo(2);
    return run.err();
  }

  @Test
  void theCaIdentifiesAClusterAndCommandsThatChangeItPrintIt() throws Exception {
    Path data = folder.resolve("data");
    ServerHere.start(folder.resolve("other"), "--store=h2").close();
    try (ServerHere server = ServerHere.start(data, "--ephemeral")) {
      String url = server.admin().server();
      String otherUrl = url.replace("127.0.0.1", "localhost");
      Path copy = folder.resolve("copy");
      Files.writeString(
          copy, Files.readString(data.resolve("admin.kubeconfig")).replace(url, otherUrl));
      Path other = folder.resolve("other/admin.kubeconfig");
      Files.writeString(other, Files.readString(other).replaceFirst("https://[\\d.:]+", url));

      CommandRun same =
          CommandRun.of(folder, "log-level", "reset", "--data-dir=" + data, "--kubeconfig=" + copy);
      CommandRun different =
          CommandRun.of(folder, "status", "--data-dir=" + data, "--kubeconfig=" + other);

      assertThat(same.status()).as(same.err()).isZero();
      assertThat(same.err()).startsWith("cluster: " + otherUrl + " (context ").contains("" + copy);
      assertThat(different.err()).contains("selects another cluster");
      assertThat(CommandRun.of(folder, "status", "--data-dir=" + data).err()).isEmpty();
    }
  }

  @Test
  void aNameThatIsNotTheServersIsRejected() throws Exception {
    Path data = folder.resolve("data");
    try (ServerHere server = ServerHere.start(data, "--ephemeral")) {
      String name = server.admin().get("/binnacle/status").object().text("node").orElseThrow();

      assertThat(ServerHere.run("status", "--data-dir=" + data, "--name=" + name))
          .contains("serving");
      assertThat(ServerHere.run(2, "status", "--data-dir=" + data, "--name=other"))
          .contains("is not \"other\"; select a cluster with --context");
    }
  }
}
