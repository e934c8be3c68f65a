package io.binnacle.distribution.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Builds a project of `examples/` as its author would: by Maven, outside the reactor.
///
/// The modules that it asks for are put into a local repository of its own; what the reactor has
/// downloaded already serves as a repository beside it, so that nothing is downloaded and nothing
/// of Binnacle gets into the developer's local repository.
public final class ExampleBuild {
  private static final String SETTINGS =
      """
      <settings>
        <profiles><profile><id>cache</id>
          <repositories><repository><id>cache</id><url>CACHE_URL</url><snapshots><enabled>false</enabled></snapshots></repository></repositories>
          <pluginRepositories><pluginRepository><id>cache</id><url>CACHE_URL</url><snapshots><enabled>false</enabled></snapshots></pluginRepository></pluginRepositories>
        </profile></profiles>
        <activeProfiles><activeProfile>cache</activeProfile></activeProfiles>
      </settings>
      """;

  private ExampleBuild() {}

  /// Builds, tests included.
  ///
  /// @param work an empty folder to work in
  /// @param modules those of Binnacle that it depends on
  /// @return the jar
  public static Path jar(String example, Path work, String... modules) throws Exception {
    return build(example, work, List.of("package"), modules);
  }

  /// Builds without the tests and their dependencies, for an example whose test kit contains
  /// `binnacle.jar` and is therefore built after this module.
  public static Path jarWithoutTests(String example, Path work, String... modules)
      throws Exception {
    return build(example, work, List.of("compile", "jar:jar"), modules);
  }

  private static Path build(String example, Path work, List<String> goals, String... modules)
      throws Exception {
    Path project = work.resolve(example);
    copy(Checkout.resolve("examples").resolve(example), project);
    List<String> command = new ArrayList<>(List.of(maven().toString()));
    command.addAll(options(work, modules));
    command.addAll(goals);
    Path log = work.resolve(example + ".log");
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(project.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    builder.environment().put("XDG_CACHE_HOME", work.resolve("cache").toString());
    // Unlike MAVEN_OPTS, this variable also reaches the JVMs of the compiler and of the tests.
    builder
        .environment()
        .merge(
            "JAVA_TOOL_OPTIONS",
            String.join(" ", JarServer.SHORT_LIVED),
            (given, ours) -> given + " " + ours);
    Process maven = builder.start();
    assertThat(maven.waitFor(10, TimeUnit.MINUTES)).as("the build of %s ends", example).isTrue();
    assertThat(maven.exitValue()).as(Files.readString(log)).isZero();
    try (Stream<Path> built = Files.list(project.resolve("target"))) {
      return built
          .filter(file -> file.getFileName().toString().matches(example + ".*[.]jar"))
          .findFirst()
          .orElseThrow();
    }
  }

  /// Makes a local repository in `work` with the modules in these directories, and returns the
  /// options with which Maven uses it.
  public static List<String> options(Path work, String... modules) throws IOException {
    Path root = Checkout.root();
    Path repository = work.resolve("repository");
    String version = version(root);
    place(repository, "binnacle", version, root.resolve("pom.xml"), "pom");
    for (String module : modules) {
      Path directory = root.resolve(module);
      String artifact = directory.getFileName().toString();
      place(repository, artifact, version, directory.resolve("pom.xml"), "pom");
      Path jar = directory.resolve("target").resolve(artifact + "-" + version + ".jar");
      place(repository, artifact, version, jar, "jar");
    }
    List<String> options = new ArrayList<>(optionsWithoutBinnacle(work));
    options.add("-Dbinnacle.version=" + version);
    return options;
  }

  /// Returns the options for a local repository in `work`, to which it adds nothing.
  public static List<String> optionsWithoutBinnacle(Path work) throws IOException {
    Path settings = work.resolve("settings.xml");
    Path downloaded = Path.of(System.getProperty("binnacle.maven.repository"));
    Files.writeString(settings, SETTINGS.replace("CACHE_URL", downloaded.toUri().toString()));
    return List.of(
        "--batch-mode",
        "--no-transfer-progress",
        "--global-settings=" + settings,
        "-Dmaven.repo.local=" + work.resolve("repository"));
  }

  /// The command `mvn` that runs the tests.
  public static Path maven() {
    return Path.of(System.getProperty("binnacle.maven.home"), "bin", "mvn");
  }

  private static String version(Path root) throws IOException {
    return Files.readString(root.resolve("pom.xml"))
        .replaceAll(
            "(?s).*?<artifactId>binnacle</artifactId>\\s*<version>([^<]+)</version>.*", "$1");
  }

  private static void place(
      Path repository, String artifact, String version, Path file, String type) throws IOException {
    Path folder = repository.resolve("io/binnacle").resolve(artifact).resolve(version);
    Files.createDirectories(folder);
    Path target = folder.resolve(artifact + "-" + version + "." + type);
    if (!Files.exists(target)) {
      Files.copy(file, target);
    }
  }

  /// Copies a Maven project without what was built in it.
  public static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Path relative = from.relativize(file);
        if (relative.startsWith("target")) {
          continue;
        }
        if (Files.isDirectory(file)) {
          Files.createDirectories(to.resolve(relative));
        } else {
          Files.copy(file, to.resolve(relative));
        }
      }
    }
  }
}
