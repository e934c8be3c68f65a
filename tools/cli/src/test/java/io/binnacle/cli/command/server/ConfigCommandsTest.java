package io.binnacle.cli.command.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.cli.command.CommandRun;
import io.binnacle.process.ExitStatus;
import io.binnacle.tls.Pki;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class ConfigCommandsTest {
  @TempDir private Path folder;

  @Test
  void neverPrintsTheToken() {
    CommandRun run = CommandRun.of(folder, "config", "print", "--token", "abcdef.s3cret");
    assertThat(run.out()).contains("token: (hidden)").doesNotContain("s3cret");
    assertThat(CommandRun.of(folder, "config", "print").out()).contains("token: \"\"");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --etcd-servers=https://a:1,https://ann:s3cret@b:2 | "https://a:1", "https://ann:(hidden)@b:2"
          --etcd-servers=https://ann:s3/s3,s3@s3@b:2        | "https://ann:(hidden)@b:2"
          --etcd-servers=ann:s3cret@b:2                     | "ann:(hidden)@b:2"
          --join=https://ann:s3cret@b:2                     | "https://ann:(hidden)@b:2"
          """)
  void printHidesPasswordsInUrls(String flag, String printed) {
    assertThat(CommandRun.of(folder, "config", "print", flag).out())
        .contains(printed)
        .doesNotContain("s3");
  }

  @Test
  void printHidesPasswordsInSections() throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("passwords.yaml"),
            """
            storage:
              a: {url: 'jdbc:postgresql://db:5432/b?password=s3"cret&user=ann&sslpassword=s3cret'}
              b: {url: 'https://ann:s3cret@db:2379', bind-password: s3cret, password-file: /p}
            """);
    assertThat(CommandRun.of(folder, "config", "print", "--config=" + file).out())
        .contains("//db:5432/b?password=(hidden)", "user=ann", "sslpassword=(hidden)\"")
        .contains("https://ann:(hidden)@db:2379", "\"password-file\":\"/p\"")
        .doesNotContain("s3");
  }

  @Test
  void aNodeOfAClusterIsCheckedAsOne() {
    assertThat(CommandRun.of(folder, "config", "check", "--init", "--name", "a"))
        .isEqualTo(
            new CommandRun(
                ExitStatus.CLEAN, "the configuration is valid" + System.lineSeparator(), ""));
    CommandRun nameless = CommandRun.of(folder, "config", "check", "--init");
    assertThat(nameless.err()).contains("--name: is required");
    assertThat(nameless.status()).isEqualTo(ExitStatus.USAGE);
    CommandRun alone =
        CommandRun.of(
            folder,
            "config",
            "check",
            "--name",
            "a",
            "--join",
            "https://there:6443",
            "--token",
            "abcdef.0123456789abcdef",
            "--ca-hash",
            "sha256:" + "0f".repeat(32),
            "--store",
            "h2");
    assertThat(alone.err()).contains("--store: \"h2\" is not replicated");
    assertThat(alone.status()).isEqualTo(ExitStatus.USAGE);
  }

  record RefusedStart(int status, String complaint, List<String> arguments) {
    RefusedStart(String complaint, String... arguments) {
      this(ExitStatus.USAGE, complaint, List.of(arguments));
    }

    RefusedStart(int status, String complaint, String... arguments) {
      this(status, complaint, List.of(arguments));
    }
  }

  static List<RefusedStart> refusedStarts() {
    String unresolved = "nosuchhost.invalid";
    return List.of(
        new RefusedStart("none.csv: cannot be read", "--token-auth-file", "none.csv"),
        new RefusedStart("none.crt: ", "--kubelet-certificate-authority", "none.crt"),
        new RefusedStart("text: the certificate auth", "--kubelet-certificate-authority", "text"),
        new RefusedStart(
            "text and text: the client certificate or key cannot be read (",
            "--kubelet-client-certificate",
            "text",
            "--kubelet-client-key",
            "text"),
        new RefusedStart(
            "--kubelet-client-key: a certificate", "--kubelet-client-certificate", "text"),
        new RefusedStart("--backup-dir: requires --backup-key-file", "--backup-dir", "backups"),
        new RefusedStart(
            "--backup-key-file: none: there is no such key",
            "--backup-dir",
            "backups",
            "--backup-key-file",
            "none"),
        new RefusedStart(
            "--backup-key-file: text: is not a key: it contains",
            "--backup-dir",
            "backups",
            "--backup-key-file",
            "text"),
        new RefusedStart(
            "--data-dir text: cannot be used: a file with this name already exists",
            "--data-dir",
            "text"),
        new RefusedStart(
            "--data-dir text/d: cannot be used: a file with this name already exists",
            "--data-dir",
            "text/d"),
        new RefusedStart(
            "--store h2: filled already uses the store", "--data-dir", "filled", "--store", "h2"),
        new RefusedStart(
            "--ephemeral: --data-dir filled contains persistent data",
            "--data-dir",
            "filled",
            "--ephemeral"),
        new RefusedStart(
            "filled/pki/ca.key: is missing; filled/pki/ca.crt: contains no certificate",
            "--data-dir",
            "filled"),
        new RefusedStart(
            "--service-account-max-token-expiration: must be at least",
            "--service-account-max-token-expiration",
            "1m"),
        new RefusedStart(
            "--bind-address: \"300.1.1.1\" is not a name or an IP", "--bind-address", "300.1.1.1"),
        new RefusedStart(
            "--bind-address: \"127.0.0.1:80\" is not a name", "--bind-address", "127.0.0.1:80"),
        new RefusedStart(
            "--advertise-address: \"bad name\" is not a name", "--advertise-address", "bad name"),
        new RefusedStart(
            "--advertise-address: \"https://a\" is not", "--advertise-address", "https://a"),
        new RefusedStart(
            ExitStatus.FAILURE,
            "--bind-address: cannot resolve the host name \"" + unresolved,
            "--bind-address",
            unresolved),
        new RefusedStart(
            ExitStatus.FAILURE,
            "--bind-address: this machine cannot listen on 192.0.2.1",
            "--bind-address",
            "192.0.2.1"),
        new RefusedStart("--consul-port: requires --etcd-port", "--consul-port", "0"),
        new RefusedStart("--etcd-insecure-port: requires --etcd-port", "--etcd-insecure-port", "0"),
        new RefusedStart(
            "--etcd-insecure-port: cannot be used with --store-only",
            "--store-only",
            "--etcd-insecure-port=0"),
        new RefusedStart("--etcd-quota: requires --etcd-port", "--etcd-quota", "1Gi"),
        new RefusedStart("--etcd-port: \"high\" is not a port", "--etcd-port", "high"),
        new RefusedStart(
            "--etcd-port: 6443 is already used by --secure-port", "--etcd-port", "6443"),
        new RefusedStart(
            "--consul-port: 2379 is already used by --etcd-port",
            "--store-only",
            "--consul-port=2379"),
        new RefusedStart(
            "--storage-quota: cannot be used with --store-only: --etcd-quota",
            "--store-only",
            "--storage-quota=1Gi"),
        new RefusedStart(
            "--encrypt-secrets: cannot be used with --store-only",
            "--store-only",
            "--encrypt-secrets"),
        new RefusedStart(
            "loading audit policy file: text: must be",
            "--audit-policy-file",
            "text",
            "--audit-log-path=-"),
        new RefusedStart("text: must be a map", "--tracing-config-file", "text"),
        new RefusedStart("--plugins-dir text: is not a directory", "--plugins-dir", "text"));
  }

  @ParameterizedTest
  @MethodSource("refusedStarts")
  void reportsStartupErrorsWithoutStarting(RefusedStart refused) throws Exception {
    Files.writeString(folder.resolve("text"), "no key, no certificate");
    Files.createDirectories(folder.resolve("filled/store/member"));
    Files.createDirectories(folder.resolve("filled/pki"));
    Files.writeString(folder.resolve("filled/pki/ca.crt"), "no certificate");
    List<String> words = new ArrayList<>(List.of("config", "check"));
    for (String argument : refused.arguments()) {
      boolean file = argument.matches("(text|none|filled).*");
      words.add(file ? folder.resolve(argument).toString() : argument);
    }
    CommandRun run = CommandRun.of(folder, words.toArray(String[]::new));
    assertThat(run.err().replace(folder + "/", ""))
        .startsWith("binnacle: " + refused.complaint())
        .hasLineCount(1);
    assertThat(run.status()).isEqualTo(refused.status());
  }

  private CommandRun checkScheduler(String fields) throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("s.yaml"),
            "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n"
                + fields);
    return check("controllers: {scheduler: {config: '" + file + "'}}");
  }

  private CommandRun check(String configuration) throws Exception {
    Path file = Files.writeString(folder.resolve("b.yaml"), configuration);
    return CommandRun.of(folder, "config", "check", "--config", file.toString());
  }

  private static void assertRejected(CommandRun run, String error) {
    assertThat(run.err()).contains(error);
    assertThat(run.status()).isEqualTo(ExitStatus.USAGE);
  }

  @Test
  void theSchedulersFileIsChecked() throws Exception {
    assertRejected(checkScheduler("profiles: {}"), "s.yaml:3: profiles: must be a list");
    assertRejected(checkScheduler("```"), "line 3 is a Markdown code fence");
    CommandRun valid = checkScheduler("parallelism: 4");
    assertThat(valid.out()).startsWith("note: ").contains("s.yaml:3: parallelism: ignored");
    assertThat(valid.status()).isEqualTo(ExitStatus.CLEAN);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          hollow-nodes: {capacity: {cpu: 64 cores}} | controllers.hollow-nodes.capacity.cpu: quantities must
          hollow-nodes: {labels: {disk: fast ssd}}  | controllers.hollow-nodes.labels.disk: Invalid value
          hollow-nodes: {zones: [zone a]}           | controllers.hollow-nodes.zones: Invalid value
          root-ca-certificate-publisher-controller: {root-ca-file: none.crt} | root-ca-file: cannot read
          """)
  void theSettingsOfControllersAreChecked(String section, String error) throws Exception {
    assertRejected(check("controllers: {" + section + "}"), error);
  }

  @Test
  void controllersMayNeedKeysThatTheFirstStartupCreates() throws Exception {
    Path ca = Files.writeString(folder.resolve("ca.crt"), "a bundle");
    String sections =
        """
        controllers:
          serviceaccount-token-controller: {root-ca-file: '%s'}
          certificatesigningrequest-signing-controller: {cluster-signing-duration: 1h}
        """
            .formatted(ca);
    assertThat(check(sections).err()).isEmpty();
  }

  @Test
  void thePrintedConfigOfAStoreOnlyServerIsValid() throws Exception {
    Path file = folder.resolve("b.yaml");
    Files.writeString(file, CommandRun.of(folder, "config", "print", "--store-only").out());

    assertThat(CommandRun.of(folder, "config", "check", "--config", file.toString()).err())
        .isEmpty();
  }

  @Test
  void checkingWritesNothing() {
    Path data = folder.resolve("data");
    CommandRun run = CommandRun.of(folder, "config", "check", "--data-dir", data.toString());
    assertThat(run.err()).isEmpty();
    assertThat(run.status()).isZero();
    assertThat(data).doesNotExist();
  }

  @Test
  void thePrintedConfigIsNotThatOfAClusterMember() throws Exception {
    Path file = folder.resolve("b.yaml");
    Files.writeString(file, CommandRun.of(folder, "config", "print").out());
    CommandRun run = CommandRun.of(folder, "config", "check", "--config", file.toString());
    assertThat(run.err()).isEmpty();
    assertThat(run.status()).isEqualTo(ExitStatus.CLEAN);
    Files.writeString(file, CommandRun.of(folder, "config", "print", "--init", "--name=a").out());
    assertThat(CommandRun.of(folder, "config", "check", "--config", file.toString()).err())
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --audit-log-path=- --audit-policy-file | {apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: None, resource: []}]} | rules[0].resource
          --admission-control-config-file | {apiVersion: apiserver.config.k8s.io/v1, kind: AdmissionConfiguration, plugins: [{name: PodSecurty}]} | no plugin "pod-securty"
          """)
  void aPartThatAServerWouldIgnoreIsInvalid(String flags, String content, String error)
      throws Exception {
    Files.writeString(folder.resolve("file"), content);
    List<String> words = new ArrayList<>(List.of(("config check " + flags).split(" ", -1)));
    words.add(folder.resolve("file").toString());

    CommandRun run = CommandRun.of(folder, words.toArray(String[]::new));

    assertThat(run.err()).contains(error);
    assertThat(run.status()).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource({
    "data, --log-level=info, 2",
    "data, --requestheader-allowed-names=proxy, 0",
    "other, --log-level=info, 0",
    "other, --client-ca-file=CA, 2"
  })
  void theCaOfClientsIsNoFrontProxyCaWithoutNames(String owner, String flag, int status)
      throws Exception {
    Path pki = folder.resolve(owner).resolve("pki");
    Pki.open(pki, List.of(), Clock.systemUTC());

    CommandRun run =
        CommandRun.of(
            folder,
            "config",
            "check",
            "--data-dir=" + folder.resolve("data"),
            "--requestheader-client-ca-file=" + pki.resolve("ca.crt"),
            "--requestheader-username-headers=X-Remote-User",
            flag.replace("CA", pki.resolve("ca.crt").toString()));

    assertThat(run.status()).as(run.err()).isEqualTo(status);
    assertThat(run.err().contains("could act as any user")).isEqualTo(status != 0);
  }
}
