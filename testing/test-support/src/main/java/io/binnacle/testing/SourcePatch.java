package io.binnacle.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.spi.ToolProvider;

/**
 * Plants a bug in a copy of a source file, to show that a test finds it.
 *
 * <p>The first line of a patch names the source. The lines after {@code -} are replaced there by
 * those after {@code +}; other lines tell what that breaks.
 */
public final class SourcePatch {
  private final List<String> lines;

  private SourcePatch(List<String> lines) {
    this.lines = lines;
  }

  /**
   * Reads the patch of a constant such as {@code LOST_WRITE} from {@code planted/lost-write.txt}.
   */
  public static SourcePatch of(Enum<?> bug) throws IOException {
    String file = "planted/" + bug.name().toLowerCase(Locale.ROOT).replace('_', '-') + ".txt";
    try (InputStream in = requireNonNull(bug.getDeclaringClass().getResourceAsStream(file), file)) {
      return new SourcePatch(new String(in.readAllBytes(), UTF_8).lines().toList());
    }
  }

  /** Returns the source with the bug. Fails unless the source has the replaced lines once. */
  public String patchedText() throws IOException {
    String text = Files.readString(source());
    String replaced = linesAfter("-");
    if (!text.contains(replaced) || text.indexOf(replaced) != text.lastIndexOf(replaced)) {
      throw new AssertionError(source() + " must contain these lines once:\n" + replaced);
    }
    return text.replace(replaced, linesAfter("+"));
  }

  /** Compiles the source with the bug in an existing directory, and returns that of the classes. */
  public Path compile(Path directory, String classPath) throws IOException {
    Path classes = Files.createDirectory(directory.resolve("classes"));
    Path source = directory.resolve(String.valueOf(source().getFileName()));
    Files.writeString(source, patchedText());
    StringWriter printed = new StringWriter();
    PrintWriter out = new PrintWriter(printed, true);
    String[] arguments = {
      "-proc:none", "-cp", classPath, "-d", classes.toString(), source.toString()
    };
    if (ToolProvider.findFirst("javac").orElseThrow().run(out, out, arguments) != 0) {
      throw new AssertionError("javac: " + printed);
    }
    return classes;
  }

  /**
   * Plants a bug, and runs the {@code main} of its enum in a new JVM, with its name and a seed.
   * Fails unless that exits with 0, and prints the lines that begin with the name.
   */
  public static void requireFound(Enum<?> bug, long seed, Path directory)
      throws IOException, InterruptedException {
    String classPath = System.getProperty("java.class.path");
    Process search =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                of(bug).compile(directory, classPath) + File.pathSeparator + classPath,
                bug.getDeclaringClass().getName(),
                bug.name(),
                Long.toString(seed))
            .redirectErrorStream(true)
            .start();
    String output = new String(search.getInputStream().readAllBytes(), UTF_8);
    if (search.waitFor() != 0) {
      throw new AssertionError(output);
    }
    output.lines().filter(line -> line.startsWith(bug.name())).forEach(System.out::println);
  }

  private Path source() {
    return Checkout.resolve(lines.get(0));
  }

  private String linesAfter(String sign) {
    return lines.stream()
        .filter(line -> line.startsWith(sign))
        .map(line -> line.substring(1) + "\n")
        .collect(joining());
  }
}
