package io.binnacle.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.cli.ServerHere;
import io.binnacle.process.ExitStatus;
import io.binnacle.testing.Tier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs every command that writes a file against symlinks, devices and pipes. Needs root on Linux.
@Tag(Tier.FULL)
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class OutputFilesTest {
  private static final int OTHER_USER = 54321;

  @TempDir static Path data;
  private static ServerHere server;

  @TempDir Path directory;

  @BeforeAll
  static void start() throws Exception {
    server =
        ServerHere.start(
            data,
            "--store=h2",
            "--controllers=-*",
            "--scheduler=false",
            "--nodes=0",
            "--etcd-port=0");
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  static Stream<String> commands() {
    return Stream.of(
        "kubeconfig create --data-dir DATA --user ann --output FILE",
        "token create --user ann --token-auth-file DATA/tokens.csv --output FILE",
        "backup FILE --data-dir DATA --include-keys=false",
        "export FILE --data-dir DATA");
  }

  @ParameterizedTest
  @MethodSource("commands")
  void replacesTargetOfSymlink(String command) throws Exception {
    Path target = Files.writeString(directory.resolve("target"), "old");
    Files.setPosixFilePermissions(target, PosixFilePermissions.fromString("rw-r--r--"));
    Path link = link("link", link("inner", target.getFileName()));
    succeed(command, link);
    assertThat(link).isSymbolicLink();
    assertIsSecret(target);
  }

  @ParameterizedTest
  @MethodSource("commands")
  @ValueSource(strings = "token create --user ann --token-auth-file FILE")
  void createsTargetOfDanglingSymlink(String command) throws Exception {
    Path link = link("link", Path.of("target"));
    succeed(command, link);
    assertThat(link).isSymbolicLink();
    assertIsSecret(directory.resolve("target"));
  }

  @ParameterizedTest
  @MethodSource("commands")
  void writesToDevice(String command) throws Exception {
    Path device = nullDevice("device");
    succeed(command, device);
    succeed(command, link("link", device));
    assertIsSpecial(device);
    assertThat(Files.getPosixFilePermissions(device)).hasSize(6);
  }

  @ParameterizedTest
  @MethodSource("commands")
  void reportsFullDevice(String command) throws Exception {
    Path full = node("full", "c", "1", "7");
    assertThat(fail(command, full)).containsIgnoringCase("no space left on device");
    assertIsSpecial(full);
  }

  @ParameterizedTest
  @MethodSource("commands")
  void writesToPipe(String command) throws Exception {
    Path pipe = node("pipe", "p");
    FutureTask<byte[]> reader = new FutureTask<>(() -> Files.readAllBytes(pipe));
    Thread.ofPlatform().daemon().start(reader);
    succeed(command, pipe);
    assertIsSpecial(pipe);
    assertThat(reader.get()).hasSizeGreaterThan(40);
  }

  /// The link is what `/dev/stdout` is on Linux.
  @ParameterizedTest
  @MethodSource("commands")
  void writesOnlyTheContentToStandardOutput(String command) throws Exception {
    Path link = link("stdout", Path.of("/proc/self/fd/1"));
    CommandRun run = succeed(command, link);
    assertThat(link).isSymbolicLink();
    assertThat(run.out()).hasSizeGreaterThan(40).doesNotContain(link.toString());
  }

  @Test
  void appendsToFileDescriptorOnlyIfItIsOpenForWriting() throws Exception {
    String command = commands().findFirst().orElseThrow();
    Path input = Files.writeString(directory.resolve("input"), "old");
    Path output = Files.writeString(directory.resolve("output"), "old");
    Process holder =
        new ProcessBuilder("sleep", "600")
            .redirectInput(input.toFile())
            .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()))
            .start();
    try {
      Path descriptors = Path.of("/proc/" + holder.pid() + "/fd");
      assertThat(fail(command, descriptors.resolve("0"))).contains("not open for writing");
      succeed(command, descriptors.resolve("1"));
    } finally {
      holder.destroy();
    }
    assertThat(input).hasContent("old");
    assertThat(output).content().startsWith("old").contains("ann@binnacle");
  }

  @ParameterizedTest
  @MethodSource("commands")
  void rejectsSymlinkLoop(String command) throws Exception {
    Path loop = link("loop", Path.of("loop"));
    assertThat(fail(command, loop)).contains("too many levels of symbolic links");
    assertThat(loop).isSymbolicLink();
  }

  @ParameterizedTest
  @MethodSource("commands")
  void rejectsSymlinkAndPipeOfAnotherUserInSharedDirectory(String command) throws Exception {
    Path target = Files.writeString(directory.resolve("target"), "old");
    Files.setAttribute(directory, "unix:mode", 01777);
    for (Path planted : new Path[] {link("link", target), node("pipe", "p")}) {
      Files.setAttribute(planted, "unix:uid", OTHER_USER, LinkOption.NOFOLLOW_LINKS);
      assertThat(fail(command, planted)).contains("belongs to another user");
    }
    assertThat(target).hasContent("old");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "token create --user ann --token-auth-file FILE",
        "kubeconfig add-nodes FILE --data-dir DATA"
      })
  void commandsThatEditAFileRejectPipe(String command) throws Exception {
    Path pipe = node("pipe", "p");
    assertThat(fail(command, pipe)).contains("not a regular file");
    assertIsSpecial(pipe);
  }

  @Test
  void etcdClientCertificateRejectsDanglingSymlink() throws Exception {
    Path link = link("ann.key", Path.of("target"));
    assertThat(fail("certs etcd-client ann --data-dir DATA --out-dir FILE", directory))
        .contains("ann.key: already exists");
    assertThat(link).isSymbolicLink();
  }

  @ParameterizedTest
  @ValueSource(strings = {"etcd", "kube-apiserver", "kubectl"})
  void envtestAssetsRejectsDevice(String name) throws Exception {
    Path device = nullDevice(name);
    assertThat(fail("envtest-assets FILE", directory)).contains("not a regular file");
    assertIsSpecial(device);
  }

  @Test
  void envtestAssetsRejectsSymlinkToInstalledProgram() throws Exception {
    Path installed = Files.writeString(directory.resolve("installed"), "old");
    Path link = link("etcd", installed);
    assertThat(fail("envtest-assets FILE", directory)).contains("not a regular file");
    assertThat(link).isSymbolicLink().hasContent("old");
  }

  private static CommandRun run(String command, Path file) {
    String line = command.replace("DATA", data.toString()).replace("FILE", file.toString());
    return CommandRun.of(data, line.split(" ", -1));
  }

  private static CommandRun succeed(String command, Path file) {
    CommandRun run = run(command, file);
    assertThat(run.status()).as(run.err()).isEqualTo(ExitStatus.CLEAN);
    return run;
  }

  private static String fail(String command, Path file) {
    CommandRun run = run(command, file);
    assertThat(run.status()).isNotEqualTo(ExitStatus.CLEAN);
    return run.err();
  }

  private Path link(String name, Path target) throws IOException {
    return Files.createSymbolicLink(directory.resolve(name), target);
  }

  private Path nullDevice(String name) throws Exception {
    return node(name, "c", "1", "3");
  }

  private Path node(String name, String... type) throws Exception {
    Path node = directory.resolve(name);
    Stream<String> command = Stream.of("mknod", "-m", "666", node.toString());
    Process mknod = new ProcessBuilder(Stream.concat(command, Stream.of(type)).toList()).start();
    String errors = new String(mknod.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(mknod.waitFor()).as(errors).isZero();
    return node;
  }

  private static void assertIsSpecial(Path path) throws IOException {
    assertThat(
            Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
                .isOther())
        .as(path + " is still a device or a pipe")
        .isTrue();
  }

  private static void assertIsSecret(Path file) throws IOException {
    assertThat(Files.size(file)).isGreaterThan(40);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");
  }
}
