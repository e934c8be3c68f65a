package io.binnacle.distribution.jar;

import static io.binnacle.distribution.jar.EnvtestRequests.SECONDS;
import static io.binnacle.distribution.jar.EnvtestRequests.TOKEN;
import static io.binnacle.distribution.jar.EnvtestRequests.eventually;
import static io.binnacle.distribution.jar.EnvtestRequests.request;
import static io.binnacle.distribution.jar.EnvtestRequests.status;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.ReservedPorts;
import io.binnacle.testing.Tier;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The folder for envtest, whose programs are started and polled as envtest does it.
@Tag(Tier.FULL)
class EnvtestAssetsIT {
  @TempDir private static Path directory;

  private final List<ProcessHandle> started = new ArrayList<>();

  @BeforeAll
  static void writeFolder() throws Exception {
    Files.writeString(directory.resolve("tokens.csv"), TOKEN + ",tester,tester\n");
    ProcessResult ended = JarProcess.run(directory, "envtest-assets", "the assets");
    assertThat(ended.status()).as(ended.err()).isZero();
    assertThat(ended.out())
        .isEqualTo("export KUBEBUILDER_ASSETS='" + directory.resolve("the assets") + "'\n");
  }

  @AfterEach
  void endProcesses() {
    started.forEach(ProcessHandle::destroyForcibly);
  }

  @Test
  void aShellReadsThePrintedPathAsText() throws Exception {
    String name = "it's $HOME'; exit 3; '";
    String line = JarProcess.run(directory, "envtest-assets", name).out();
    List<String> shell = List.of("sh", "-c", line + "printf %s \"$KUBEBUILDER_ASSETS\"");

    ProcessResult result = ProcessResult.of(shell, directory, Map.of(), "", Duration.ofMinutes(1));

    assertThat(result.out()).as(result.err()).isEqualTo(directory.resolve(name).toString());
  }

  @ParameterizedTest
  @CsvSource({"etcd, --unsafe-no-fsync, --foo", "kube-apiserver, --etcd-servers, --insecure-port"})
  void helpListsTheFlagsWithoutJava(String program, String known, String unknown) throws Exception {
    ProcessBuilder help = new ProcessBuilder(path(program), "--help").redirectErrorStream(true);
    help.environment().put("BINNACLE_JAVA_HOME", "/nowhere");
    Process process = help.start();
    String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).isZero();
    assertThat(text.lines().map(String::strip)).contains(known).doesNotContain(unknown);
  }

  @Test
  void theVersionIsThatOfTheApi() throws Exception {
    Process process = new ProcessBuilder(path("kube-apiserver"), "--version").start();
    assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
        .isEqualTo("Kubernetes " + KubernetesRelease.DEFAULT.version().gitVersion() + "\n");
  }

  @Test
  void theFolderKeepsItsVersionUnlessAVariableOverridesIt() throws Exception {
    String flag = "--kubernetes-version=latest";
    assertThat(JarProcess.run(directory, "envtest-assets", "newer", flag).status()).isZero();
    List<String> command =
        List.of(directory.resolve("newer/kube-apiserver").toString(), "--version");
    Duration limit = Duration.ofMinutes(1);
    Map<String, String> older = Map.of("BINNACLE_KUBERNETES_VERSION", "v1.36.x");

    assertThat(ProcessResult.of(command, directory, Map.of(), "", limit).out())
        .contains(KubernetesRelease.LATEST.version().gitVersion());
    assertThat(ProcessResult.of(command, directory, older, "", limit).out()).contains("v1.36.");
  }

  @Test
  void objectsLiveAsLongAsEtcd() throws Exception {
    int etcdPort = ReservedPorts.next();
    Process etcd = start(etcd(etcdPort));
    eventually(() -> status("http://127.0.0.1:" + etcdPort + "/health") == 200);

    int port = ReservedPorts.next();
    URI server = URI.create("https://127.0.0.1:" + port);
    Process first = start(apiServer(etcdPort, port, "--v=0"));
    eventually(() -> status(server + "/healthz") == 200);
    String maps = server + "/api/v1/namespaces/default/configmaps";
    assertThat(request("POST", maps, "{\"metadata\":{\"name\":\"kept\"}}")).isEqualTo(201);
    first.destroy();
    assertThat(first.waitFor(SECONDS, TimeUnit.SECONDS)).isTrue();
    assertThat(first.exitValue()).isZero();

    Process second = start(apiServer(etcdPort, port, "--anonymous-auth=true"));
    eventually(() -> status(server + "/healthz") == 200);
    assertThat(status(maps + "/kept")).isEqualTo(200);
    second.destroyForcibly();
    eventually(() -> status(server + "/healthz") < 0);

    Process third = start(apiServer(etcdPort, port, "--v=0"));
    eventually(() -> status(server + "/healthz") == 200);
    etcd.destroyForcibly();
    assertThat(third.waitFor(SECONDS, TimeUnit.SECONDS)).isTrue();
    assertThat(third.exitValue()).isEqualTo(1);
  }

  @Test
  void endsWithTheTestThatStartedIt() throws Exception {
    int port = ReservedPorts.next();
    List<String> command = new ArrayList<>(List.of("timeout", "600"));
    command.addAll(etcd(port));
    Process test = start(command);
    eventually(() -> status("http://127.0.0.1:" + port + "/health") == 200);
    test.descendants().forEach(started::add);
    test.destroyForcibly();
    eventually(() -> status("http://127.0.0.1:" + port + "/health") < 0);
  }

  @Test
  void runsOnWhenTheShellThatStartedItEnds() throws Exception {
    int port = ReservedPorts.next();
    List<String> command =
        new ArrayList<>(List.of("sh", "-c", "\"$@\" > /dev/null 2>&1 & echo $!", "sh"));
    command.addAll(etcd(port));
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().put("BINNACLE_FAST_START", "false");
    Process shell = builder.start();
    String id = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    started.add(ProcessHandle.of(Long.parseLong(id)).orElseThrow());
    assertThat(shell.waitFor()).isZero();
    eventually(() -> status("http://127.0.0.1:" + port + "/health") == 200);
  }

  private static String path(String program) {
    return directory.resolve("the assets").resolve(program).toString();
  }

  private static List<String> etcd(int port) throws IOException {
    String url = "http://127.0.0.1:" + port;
    return List.of(
        path("etcd"),
        "--listen-peer-urls=http://127.0.0.1:0",
        "--data-dir=" + Files.createTempDirectory(directory, "etcd"),
        "--advertise-client-urls=" + url,
        "--listen-client-urls=" + url,
        "--unsafe-no-fsync=true");
  }

  private static List<String> apiServer(int etcdPort, int port, String flag) {
    return List.of(
        path("kube-apiserver"),
        "--etcd-servers=http://127.0.0.1:" + etcdPort,
        "--bind-address=127.0.0.1",
        "--secure-port=" + port,
        "--authorization-mode=AlwaysAllow",
        "--token-auth-file=" + directory.resolve("tokens.csv"),
        "--allow-privileged=true",
        "--disable-admission-plugins=ServiceAccount",
        flag);
  }

  private Process start(List<String> command) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD);
    builder.environment().put("BINNACLE_FAST_START", "false");
    Process process = builder.start();
    started.add(process.toHandle());
    return process;
  }
}
