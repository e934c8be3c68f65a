package io.binnacle.test;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.embedded.ControlPlaneProvider;
import io.binnacle.launcher.JavaFinder;
import io.binnacle.testing.Tier;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Programs of their own: with other libraries, on an older Java, and killed.
@Tag(Tier.FULL)
class ProgramsIT {
  /// Parts of libraries that the server uses too, and that would end it if it met them.
  private static final List<String> TRAPS =
      List.of(
          "org.slf4j.LoggerFactory",
          "org.slf4j.Logger",
          "ch.qos.logback.classic.LoggerContext",
          "org.eclipse.jetty.server.ProviderLoader",
          "org.eclipse.jetty.util.component.AbstractLifeCycle",
          "com.google.common.collect.ImmutableList");

  @TempDir Path folder;

  private static String java(String home) {
    return Path.of(home, "bin", "java").toString();
  }

  /// The class path of a program that depends on binnacle-test alone.
  private static List<String> classPath() throws Exception {
    List<String> path = new ArrayList<>();
    for (Class<?> part :
        List.of(ControlPlane.class, ControlPlaneProvider.class, JavaFinder.class, Program.class)) {
      path.add(
          Path.of(part.getProtectionDomain().getCodeSource().getLocation().toURI()).toString());
    }
    return path;
  }

  private Process start(String java, List<String> classPath, String... more) throws IOException {
    List<String> command = new ArrayList<>(List.of(java, "-XX:TieredStopAtLevel=1"));
    String jar = System.getProperty("binnacle.jar", "");
    if (!jar.isEmpty()) {
      command.add("-Dbinnacle.jar=" + jar);
    }
    command.addAll(List.of("-cp", String.join(File.pathSeparator, classPath)));
    command.addAll(List.of(more));
    return new ProcessBuilder(command).redirectErrorStream(true).start();
  }

  private static String output(Process process) throws Exception {
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
    assertThat(process.exitValue()).as(output).isZero();
    return output;
  }

  @Test
  void theLibrariesOfTheProgramDoNotMeetTheServers() throws Exception {
    List<String> options = new ArrayList<>(List.of("-proc:none", "-d", folder.toString()));
    for (String trap : TRAPS) {
      int dot = trap.lastIndexOf('.');
      Path source = folder.resolve(trap.substring(dot + 1) + ".java");
      Files.writeString(
          source,
          "package %s; public class %s { static { System.out.println(\"trap\"); System.exit(9); } }"
              .formatted(trap.substring(0, dot), trap.substring(dot + 1)));
      options.add(source.toString());
    }
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, options.toArray(String[]::new)))
        .isZero();
    Path services = Files.createDirectories(folder.resolve("META-INF/services"));
    Files.writeString(
        services.resolve("org.slf4j.spi.SLF4JServiceProvider"), "org.slf4j.LoggerFactory");
    Files.writeString(folder.resolve("logback.xml"), "<no configuration>");
    List<String> classPath = new ArrayList<>(List.of(folder.toString()));
    classPath.addAll(classPath());
    Process program =
        start(java(System.getProperty("java.home")), classPath, Program.class.getName());
    assertThat(output(program).strip()).matches("https://127\\.0\\.0\\.1:\\d+");
  }

  @Test
  void aKilledProgramLeavesNoServer() throws Exception {
    List<String> path = classPath();
    Process program =
        start(
            java(System.getProperty("java.home")),
            path,
            "-Dbinnacle.test.process=true",
            Program.class.getName());
    try (BufferedReader out = program.inputReader()) {
      assertThat(out.readLine()).startsWith("https://");
      List<ProcessHandle> servers = program.descendants().toList();
      assertThat(servers).hasSize(1);
      program.destroyForcibly();
      servers.get(0).onExit().get(60, TimeUnit.SECONDS);
    }
  }

  @Test
  void theSameTestsRunOnOlderJava() throws Exception {
    List<Path> homes;
    try (Stream<Path> all = Files.list(Path.of("/usr/lib/jvm"))) {
      homes =
          all.filter(home -> home.getFileName().toString().matches("(java|temurin)-(17|21)-.*"))
              .filter(home -> Files.isExecutable(home.resolve("bin/java")))
              .collect(Collectors.toList());
    } catch (IOException e) {
      homes = List.of();
    }
    assertThat(homes).as("Java 17 or 21 in /usr/lib/jvm").isNotEmpty();
    Process run =
        start(
            java(homes.get(0).toString()),
            List.of(System.getProperty("java.class.path")),
            JUnitRun.class.getName(),
            BinnacleTestIT.class.getName());
    assertThat(output(run)).contains("5 tests succeeded");
  }
}
