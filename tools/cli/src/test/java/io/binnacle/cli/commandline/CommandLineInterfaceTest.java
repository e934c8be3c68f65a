package io.binnacle.cli.commandline;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.cli.command.CommandRun;
import io.binnacle.process.ExitStatus;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class CommandLineInterfaceTest {
  @TempDir private Path folder;

  record Mistake(List<String> arguments, String complaint) {}

  private static Mistake mistake(String complaint, String... arguments) {
    return new Mistake(List.of(arguments), complaint);
  }

  static List<Mistake> mistakes() {
    return List.of(
        mistake("FILE is missing: binnacle backup FILE", "backup"),
        mistake("FILE is missing: binnacle backup FILE", "backup", ""),
        mistake("FILE is missing: binnacle restore FILE", "restore"),
        mistake("FILE|DIR is missing: binnacle verify FILE|DIR", "verify", ""),
        mistake("NAME is missing: binnacle member promote NAME", "member", "promote"),
        mistake("NAME is missing: binnacle member remove NAME", "member", "remove", ""),
        mistake("NAME is missing: binnacle member move-leader NAME", "member", "move-leader"),
        mistake("--key-file: the path is empty", "backup", "b", "--key-file", ""),
        mistake("--key-file: FILE is missing", "backup", "b", "--key-file"),
        mistake("--ttl: \"\" is not a duration such as 30m", "member", "token", "--ttl="),
        mistake("--config: the path is empty", "config", "check", "--config", ""),
        mistake("--secure-port: PORT is missing", "--secure-port"),
        mistake("--data-dir: DIR is missing", "--data-dir", "--ephemeral"),
        mistake("--store: is specified more than once", "--store", "h2", "--store", "memory"),
        mistake("SHELL is missing: binnacle completion SHELL", "completion"),
        mistake("SHELL: \"fish\" is not supported; use one of: bash, zsh", "completion", "fish"),
        mistake(
            "--feature-gates: unrecognized feature gate: A",
            "kubernetes",
            "gates",
            "--feature-gates=A=true"),
        mistake(
            "--kubernetes-version: Kubernetes 1.33 is not served", "--kubernetes-version", "1.33"),
        mistake("unknown argument more", "backup", "b", "more"),
        mistake("binnacle member needs one of these commands: list, promote", "member"),
        mistake("unknown command sever; did you mean \"server\"?", "sever"),
        mistake("unknown command ls; known: list, promote", "member", "ls"),
        mistake("unknown flag --port; did you mean \"--secure-port\"?", "--port", "7000"),
        mistake("unknown flag --port; did you mean \"--secure-port\"?", "--port=7000"),
        mistake("unknown flag --address; did you mean \"--bind-address\"?", "--address", "::1"),
        mistake("unknown flag -data-dir; did you mean \"--data-dir\"?", "-data-dir", "d"),
        mistake("unknown flag --secure_port; did you mean \"--secure-port\"?", "--secure_port=1"),
        mistake("unknown flag --keyfile; did you mean \"--key-file\"?", "verify", "--keyfile", "k"),
        mistake(
            "unknown flag --secure-port; \"binnacle version --help-all\"",
            "version",
            "--secure-port=1"),
        mistake("unknown flag -p; \"binnacle dev --help-all\" lists the flags", "-p", "7000"),
        mistake(
            "--watch-cache-sizes: not needed: Binnacle always has a watch cache",
            "--watch-cache-sizes=a"));
  }

  @ParameterizedTest
  @MethodSource("mistakes")
  void aUsageErrorIsOneLineWithARemedy(Mistake mistake) {
    CommandRun run = CommandRun.of(folder, mistake.arguments().toArray(String[]::new));
    assertThat(run.err()).startsWith("binnacle: " + mistake.complaint()).hasLineCount(1);
    assertThat(run.status()).isEqualTo(ExitStatus.USAGE);
    assertThat(run.out()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"version", "--version", "-V", "dev --version", "backup -V", "member -V remove n"})
  void everyFormOfTheVersionCommandPrintsTheVersion(String words) {
    CommandRun run = CommandRun.of(folder, words.split(" ", -1));
    assertThat(run.out()).startsWith("binnacle ").contains("Kubernetes 1.").hasLineCount(1);
    assertThat(run.status()).isZero();
  }

  @Test
  void helpIsACommandToo() {
    CommandRun help = CommandRun.of(folder, "help");
    assertThat(help.status()).isZero();
    assertThat(help.out()).contains("defragment").isEqualTo(CommandRun.of(folder, "--help").out());
    assertThat(CommandRun.of(folder, "help", "member", "promote").out())
        .isEqualTo(CommandRun.of(folder, "member", "promote", "-h").out());
  }

  @Test
  void helpRunsNoCommand() {
    CommandRun help = CommandRun.of(folder, "member", "--help", "remove", "n");
    assertThat(help.status()).isZero();
    assertThat(help.out()).isEqualTo(CommandRun.of(folder, "member", "--help").out());
  }

  @Test
  void aCommandsHelpListsItsOwnFlagsFirstAndNoneThatDoNotMatter() {
    String help = CommandRun.of(folder, "backup", "--help").out();
    assertThat(help)
        .containsSubsequence("FILE", "--key-file", "--config", "--data-dir", "--kubeconfig")
        .doesNotContain("--peer-port");
    assertThat(CommandRun.of(folder, "dev", "--help").out())
        .contains("--secure-port")
        .doesNotContain("--join");
    assertThat(CommandRun.of(folder, "server", "--help").out()).contains("--join");
  }

  @Test
  void reportsAMistypedVariable() {
    CommandRun run =
        CommandRun.of(
            folder,
            Map.of(
                "BINNACLE_SECURE_PROT", "7001",
                "BINNACLE_PORT", "7001",
                "BINNACLE_DATADIR", "d",
                "BINNACLE_VERSION", "1",
                "BINNACLE_SERVICE_PORT", "6443",
                "BINNACLE_PORT_6443_TCP", "tcp://10.0.0.1:6443"),
            "config",
            "print",
            "--data-dir=d",
            "--secure-port=7001");
    assertThat(run.err().lines())
        .containsExactly(
            "binnacle: warning: BINNACLE_DATADIR: unknown variable; did you mean"
                + " \"BINNACLE_DATA_DIR\"?",
            "binnacle: warning: BINNACLE_PORT: unknown variable; did you mean"
                + " \"BINNACLE_SECURE_PORT\"?",
            "binnacle: warning: BINNACLE_SECURE_PROT: unknown variable; did you mean"
                + " \"BINNACLE_SECURE_PORT\"?");
    assertThat(run.status()).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "BINNACLE_DATADIR, config print, 2",
    "BINNACLE_ENCRYPT_SECRET, config print, 2",
    "BINNACLE_DATADIR, kubernetes gates, 0",
    "BINNACLE_SERVER, config print, 0",
    "BINNACLE_PORT, config print, 0"
  })
  void anObviousTypoDoesNotSelectTheDefault(String variable, String command, int status) {
    CommandRun run = CommandRun.of(folder, Map.of(variable, "1"), command.split(" ", -1));

    assertThat(run.err()).contains(variable + ": unknown variable");
    assertThat(run.status()).isEqualTo(status);
  }

  @Test
  void checksTheBackupFileBeforeContactingTheServer() throws Exception {
    assertThat(CommandRun.of(folder, "backup", folder.toString()).err())
        .isEqualToIgnoringNewLines("binnacle: " + folder + ": is a directory; specify a file");
    Path file = folder.resolve("none/b");
    assertThat(CommandRun.of(folder, "backup", file.toString()).err())
        .isEqualToIgnoringNewLines(
            "binnacle: " + file + ": there is no directory " + file.getParent());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --join=https://127.0.0.1:1 | --join: "dev" runs a single server
          --servers=127.0.0.1 | --servers: "dev" runs a single server
          --name=staging | --name: does not select a separate cluster
          --kubeconfig=other | --kubeconfig: "dev" writes its kubeconfig only to
          """)
  void devServesNoOtherClusterThanRequested(String flag, String error) throws Exception {
    // So that no server starts if the flag is accepted.
    Path data = Files.writeString(folder.resolve("data"), "no directory");

    CommandRun run = CommandRun.of(folder, flag, "--data-dir", data.toString());

    assertThat(run.err().lines()).singleElement().asString().startsWith("binnacle: " + error);
    assertThat(run.status()).isEqualTo(2);
  }
}
