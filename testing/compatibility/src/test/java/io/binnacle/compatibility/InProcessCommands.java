package io.binnacle.compatibility;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Runs commands of the jar in this JVM, which saves their startup and warmup. Thread-safe; one
/// command runs at a time.
final class InProcessCommands {
  private final ClassLoader jar;
  private final Path home;

  record Result(int status, String output) {}

  InProcessCommands(Path jar, Path home) throws IOException {
    this.jar =
        new URLClassLoader(new URL[] {jar.toUri().toURL()}, ClassLoader.getPlatformClassLoader());
    this.home = home;
  }

  synchronized Result run(List<String> arguments) throws ReflectiveOperationException {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    PrintStream stream = new PrintStream(output, true, StandardCharsets.UTF_8);
    ClassLoader own = Thread.currentThread().getContextClassLoader();
    Thread.currentThread().setContextClassLoader(jar);
    try {
      Object environment =
          create(
              "process.CommandEnvironment", stream, stream, Map.of("HOME", home.toString()), home);
      // Only the commands that keep a server running need the second argument.
      Object commands = create("cli.commandline.CommandLineInterface", environment, null);
      Object status =
          commands
              .getClass()
              .getMethod("run", String[].class)
              .invoke(commands, (Object) arguments.toArray(String[]::new));
      return new Result((Integer) status, output.toString(StandardCharsets.UTF_8));
    } finally {
      Thread.currentThread().setContextClassLoader(own);
    }
  }

  private Object create(String name, @Nullable Object... arguments)
      throws ReflectiveOperationException {
    return jar.loadClass("io.binnacle." + name).getConstructors()[0].newInstance(arguments);
  }
}
