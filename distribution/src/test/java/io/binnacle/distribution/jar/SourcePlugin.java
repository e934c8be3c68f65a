package io.binnacle.distribution.jar;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.distribution.server.JarServer;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Builds a plugin's jar from one source file, with the commands of the tutorial.
///
/// @param className the implementation of `Plugin`
/// @param resources further files by their paths in the jar
record SourcePlugin(
    String name,
    String version,
    String spi,
    String className,
    String source,
    Map<String, String> resources) {

  /// Overwrites the jar in place, as `cp` does.
  ///
  /// @param classPath libraries, and directories with further sources that the file uses
  void write(Path jar, Path scratch, Path... classPath) throws IOException {
    Path work = Files.createTempDirectory(scratch, "build");
    Path file =
        Files.writeString(work.resolve(className.replaceFirst(".*\\.", "") + ".java"), source);
    Path classes = work.resolve("classes");
    String path =
        Stream.concat(Stream.of(JarServer.jar()), Stream.of(classPath))
            .map(Object::toString)
            .collect(Collectors.joining(File.pathSeparator));
    run("javac", "-cp", path, "-d", classes, file);
    Path services = Files.createDirectories(classes.resolve("META-INF/services"));
    Files.writeString(services.resolve("io.binnacle.spi.Plugin"), className);
    for (Map.Entry<String, String> resource : resources.entrySet()) {
      Files.writeString(classes.resolve(resource.getKey()), resource.getValue());
    }
    Path manifest =
        Files.writeString(
            work.resolve("manifest.txt"),
            "Binnacle-Plugin: %s\nBinnacle-Plugin-Version: %s\nBinnacle-Spi: %s\n"
                .formatted(name, version, spi));
    run(
        "jar",
        "--create",
        "--file",
        work.resolve("plugin.jar"),
        "--manifest",
        manifest,
        "-C",
        classes,
        ".");
    Files.createDirectories(jar.getParent());
    Files.write(jar, Files.readAllBytes(work.resolve("plugin.jar")));
  }

  private static void run(String tool, Object... arguments) {
    String[] words = Stream.of(arguments).map(Object::toString).toArray(String[]::new);
    assertThat(ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, words))
        .isZero();
  }
}
