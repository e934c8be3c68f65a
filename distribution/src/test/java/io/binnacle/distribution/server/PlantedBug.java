package io.binnacle.distribution.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.binnacle.testing.Checkout;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/// A bug that a test with faults must find, planted in a copy of the built jar.
///
/// Each has a file in `planted`. The first line names a source of the product. The lines after `-`
/// are replaced there by those after `+`; other lines tell what that breaks.
public enum PlantedBug {
  LOST_WATCH_EVENT,
  STALE_READ,
  FORGOTTEN_VOTE,
  EARLY_LEASE_END,
  LOST_WRITE;

  private static final String JAR = "binnacle.jar";

  /// Runs a test whose servers have this bug, and requires that it fails.
  ///
  /// @param folder where the copy is made
  /// @param complaint a regular expression for a part of the failure's message
  public void assertFoundBy(Path folder, ThrowingCallable test, String complaint)
      throws IOException {
    Path built = JarServer.jar();
    System.setProperty(JAR, plant(built, folder).toString());
    try {
      Throwable failure = catchThrowable(test);
      assertThat(failure)
          .as("the failure of a run with %s", this)
          .isInstanceOf(AssertionError.class);
      Matcher found = Pattern.compile("(?:" + complaint + ").{0,200}").matcher(failure.toString());
      assertThat(found.find()).as("'%s' in: %s", complaint, failure).isTrue();
      IO.println(this + " is found: " + found.group());
    } finally {
      System.setProperty(JAR, built.toString());
    }
  }

  private Path plant(Path built, Path folder) throws IOException {
    Path work = Files.createDirectory(folder.resolve("planted"));
    Path classes = Files.createDirectory(work.resolve("classes"));
    Path source = work.resolve(String.valueOf(source().getFileName()));
    compile(Files.writeString(source, plantedText()), built, classes);
    Path copy = Files.copy(built, work.resolve(JAR));
    try (FileSystem jar = FileSystems.newFileSystem(copy);
        Stream<Path> files = Files.walk(classes)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path entry = jar.getPath(classes.relativize(file).toString());
        Files.copy(file, entry, StandardCopyOption.REPLACE_EXISTING);
      }
    }
    return copy;
  }

  private static void compile(Path source, Path jar, Path classes) {
    StringWriter printed = new StringWriter();
    PrintWriter out = new PrintWriter(printed, true);
    String[] arguments = {
      "-proc:none", "-cp", jar.toString(), "-d", classes.toString(), source.toString()
    };
    int status = ToolProvider.findFirst("javac").orElseThrow().run(out, out, arguments);
    assertThat(status).as("javac: %s", printed).isZero();
  }

  /// The source with the bug.
  String plantedText() throws IOException {
    String text = Files.readString(source());
    assertThat(text).as("%s for %s", source(), this).containsOnlyOnce(linesAfter("-"));
    return text.replace(linesAfter("-"), linesAfter("+"));
  }

  private Path source() throws IOException {
    return Checkout.resolve(lines().getFirst());
  }

  private String linesAfter(String sign) throws IOException {
    return lines().stream()
        .filter(line -> line.startsWith(sign))
        .map(line -> line.substring(1) + "\n")
        .collect(joining());
  }

  private List<String> lines() throws IOException {
    String file = "planted/" + name().toLowerCase(Locale.ROOT).replace('_', '-') + ".txt";
    try (InputStream in = requireNonNull(PlantedBug.class.getResourceAsStream(file), file)) {
      return new String(in.readAllBytes(), UTF_8).lines().toList();
    }
  }
}
