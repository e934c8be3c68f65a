package io.binnacle.packaging;

import static io.binnacle.packaging.Programs.output;
import static io.binnacle.packaging.Programs.run;
import static io.binnacle.packaging.Programs.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.ProcessResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Installs the package into a copy of this machine's system.
class DebianPackageIT {
  private static final Path PACKAGE = Path.of("target/binnacle.deb").toAbsolutePath();
  private static final String UNIT = "/usr/lib/systemd/system/binnacle.service";
  private static final String KUBECTL =
      "/mnt/kubectl --kubeconfig /tmp/admin.kubeconfig --cache-dir /tmp/cache ";
  private static final Map<String, String> ENVIRONMENT =
      Map.of("PATH", "/usr/sbin:/usr/bin", "HOME", "/root", "DEBIAN_FRONTEND", "noninteractive");

  /// Where apt, dpkg and adduser keep their records.
  private static final String RECORDS =
      "/var/(cache|log)/.*|/var/lib/(apt|dpkg)/.*|/etc/(passwd|shadow|group|gshadow)-";

  @TempDir private Path folder;

  @Test
  void isInstalledStartedRemovedAndPurged() throws Exception {
    String kubectl = output("sh", "-c", "command -v kubectl").strip();
    Path copy = Files.createDirectory(folder.resolve("copy"));
    List<String> overlay = List.of("src/test/sh/overlay", "" + copy, "" + PACKAGE, kubectl);
    try (Sandbox sandbox = Sandbox.startWithHostNetwork(overlay);
        Sandbox network = Sandbox.network()) {
      Machine machine = new Machine(sandbox, network);
      machine.apt("satisfy \"$(dpkg-deb --field binnacle.deb Depends)\"");
      List<String> before = machine.newFiles();

      machine.apt("install ./binnacle.deb");
      checkInstalledFiles(machine);
      machine.shell("binnacle init");
      ServerProcess server = startService(machine);
      machine.shell("binnacle kubeconfig > /tmp/admin.kubeconfig");
      assertThat(machine.shell(KUBECTL + "get nodes 2>&1")).contains("No resources found");
      machine.shell(KUBECTL + "create configmap kept");
      checkCommandsOfRoot(machine);
      server.stop();
      server.assertNoWarnings();

      machine.shell("sed -i 's/^#nodes:/nodes:/' /etc/binnacle/binnacle.yaml");
      useClusterSecret(machine);
      machine.apt("remove binnacle");
      machine.shell("test ! -e /usr/lib/binnacle && /etc/ca-certificates/update.d/binnacle");
      machine.apt("install ./binnacle.deb");
      server = startService(machine);
      machine.shell(KUBECTL + "get configmap kept");
      Programs.eventually(
          "a ready Node", () -> machine.shell(KUBECTL + "get nodes").contains(" Ready "));
      server.stop();

      checkUpgradeWithoutQuorum(machine);
      machine.shell("systemctl enable binnacle");
      machine.apt("purge binnacle");
      machine.shell("test -s /var/lib/binnacle/pki/ca.key");
      machine.shell("rm -rf /etc/binnacle /var/lib/binnacle && deluser binnacle");
      assertThat(machine.newFiles()).isSubsetOf(before);
      machine.shell("! grep binnacle /etc/passwd /etc/group");
    }
  }

  @Test
  void lintianFindsNothing() throws Exception {
    output("lintian", "--allow-root", "--fail-on", "error,warning", PACKAGE.toString());
  }

  /// The guide's steps for several servers, with a list of one.
  private static void useClusterSecret(Machine machine) throws Exception {
    machine.shell(
        "cd /tmp && head -c 32 /dev/urandom | base64 > cluster-secret && install -m 640 -g binnacle"
            + " cluster-secret /etc/binnacle/cluster-secret && rm cluster-secret");
    machine.shell(
        "sed -i '/^name:/d; s/^#servers:.*/servers: [node-1=127.0.0.1]/;"
            + " s/^#cluster-secret/cluster-secret/' /etc/binnacle/binnacle.yaml");
  }

  /// systemd does not run here, so a script stands in for the restart that never ends.
  private static void checkUpgradeWithoutQuorum(Machine machine) throws Exception {
    machine.shell(
        "mkdir -p /run/systemd/system /tmp/bin && echo 'sleep infinity' > /tmp/bin/deb-systemd-invoke"
            + " && chmod +x /tmp/bin/deb-systemd-invoke");
    assertThat(
            machine.shell(
                "PATH=/tmp/bin:$PATH /var/lib/dpkg/info/binnacle.postinst configure 0.6.0 2>&1"))
        .contains("binnacle.service is not ready");
    machine.shell("rm -r /run/systemd /tmp/bin");
  }

  private static void checkInstalledFiles(Machine machine) throws Exception {
    assertThat(machine.shell("cat " + UNIT).lines())
        .contains("RequiresMountsFor=/var/lib/binnacle");
    assertThat(machine.shell("systemd-analyze verify --man=no " + UNIT + " 2>&1"))
        .doesNotContain("binnacle");
    // In tenths; 100 is a service without any protection.
    machine.shell("systemd-analyze security --offline=true --threshold=20 " + UNIT);
    assertThat(machine.shell("stat -c '%U:%G %a' /etc/binnacle/binnacle.yaml /var/lib/binnacle"))
        .isEqualTo("root:binnacle 640\nbinnacle:binnacle 700\n");
    assertThat(machine.shell("/usr/lib/binnacle/runtime/bin/keytool -list -cacerts"))
        .contains("trustedCertEntry");
    machine.shell(
        "bash -c '. /usr/share/bash-completion/completions/binnacle; complete -p binnacle'");
  }

  private static void checkCommandsOfRoot(Machine machine) throws Exception {
    assertThat(machine.shell("cd /root && binnacle member list")).startsWith("node-1 ");
    machine.shell("binnacle certs renew");
    assertThat(machine.shell("find /var/lib/binnacle ! -user binnacle")).isEmpty();
    String key = " --key-file /var/lib/binnacle/pki/backup.key";
    assertThat(
            machine.shell(
                "binnacle backup - > /tmp/backup%s && binnacle verify /tmp/backup%s"
                    .formatted(key, key)))
        .contains("good");
    assertThat(machine.shell("HOME=/tmp/root binnacle cluster list -o json")).contains("clusters");
    machine.shell("test \"$(stat -c %U /tmp/root/.local)\" = root");
    assertThat(machine.shell("binnacle with-cluster -- sh -c 'id -un && binnacle status'"))
        .startsWith("root");
    assertThat(machine.shell("BINNACLE_CONFIG= binnacle config print")).contains("binnacle-data");
  }

  /// Runs the unit's command as the unit's user, without systemd and its restrictions.
  private ServerProcess startService(Machine machine) throws Exception {
    Map<String, String> unit = new HashMap<>();
    machine
        .shell("cat " + UNIT)
        .lines()
        .map(line -> line.split("=", 2))
        .filter(parts -> parts.length == 2)
        .forEach(parts -> unit.put(parts[0], parts[1]));
    String command =
        "cd %s && exec setpriv --reuid %s --regid %s --init-groups --no-new-privs env %s %s"
            .formatted(
                unit.get("WorkingDirectory"),
                unit.get("User"),
                unit.get("Group"),
                unit.get("Environment"),
                unit.get("ExecStart"));
    ServerProcess server = new ServerProcess(machine.commandLine(command), folder);
    server.awaitReady();
    assertThat(server.proc().resolve("maps")).content().contains("durable.aot");
    return server;
  }

  /// The copy of the system. Only apt gets this machine's network, for the package's dependencies.
  private record Machine(Sandbox sandbox, Sandbox network) {
    void apt(String arguments) throws Exception {
      String command = "cd /mnt && apt-get --yes --no-install-recommends " + arguments;
      succeeded(run(sandbox.inside("0:0", ENVIRONMENT, List.of("sh", "-c", command)), ""));
    }

    /// Returns the output of a command of root that must succeed.
    String shell(String command) throws Exception {
      ProcessResult ended = run(commandLine(command), "");
      assertThat(ended.status()).as("%s%n%s%s", command, ended.out(), ended.err()).isZero();
      return ended.out();
    }

    List<String> commandLine(String command) {
      return sandbox.inside(network, "0:0", ENVIRONMENT, List.of("sh", "-c", command));
    }

    /// Returns the files and folders that the copy has and this machine has not.
    List<String> newFiles() throws Exception {
      List<String> files = new ArrayList<>();
      // A deleted file is a device in the overlay.
      for (String path : shell("find /mnt/upper ! -type c -printf '/%P\\n'").lines().toList()) {
        boolean isRecord = path.matches(RECORDS) && !path.contains("binnacle");
        if (!isRecord && Files.notExists(Path.of(path), LinkOption.NOFOLLOW_LINKS)) {
          files.add(path);
        }
      }
      return files;
    }
  }
}
