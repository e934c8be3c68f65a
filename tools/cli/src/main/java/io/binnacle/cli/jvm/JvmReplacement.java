package io.binnacle.cli.jvm;

import io.binnacle.launcher.AotCache;
import io.binnacle.launcher.BundledRuntime;
import io.binnacle.launcher.Launcher;
import io.binnacle.launcher.ServerJvm;
import io.binnacle.process.JarLocation;
import java.io.File;
import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// Replaces a JVM that was started by `java -jar` by one with the options of [ServerJvm], which a
/// jar cannot specify. It calls `execv`, as a shell's `exec` does, so the process ID, the standard
/// streams, signals and the exit status stay those of the process that the user started.
///
/// Windows has no such call, so the first JVM runs the server there.
public final class JvmReplacement {
  private static final Path COMMAND_LINE = Path.of("/proc/self/cmdline");

  private JvmReplacement() {}

  /// Replaces the JVM when that gives it better options; otherwise returns. Must run before
  /// anything is printed or opened.
  ///
  /// @param arguments the arguments of the program
  public static void replaceIfUseful(String... arguments) {
    boolean hasChosenOptions =
        System.getProperty(ServerJvm.CACHE_PROPERTY) != null
            || System.getProperty(Launcher.PARENT_PID_PROPERTY) != null;
    if (hasChosenOptions || !ServerJvm.isServer(arguments) || File.separatorChar != '/') {
      return;
    }
    try {
      List<byte[]> command = commandLine();
      int program = command.size() - arguments.length - 1;
      if (program < 1 || !isThisJar(command.get(program))) {
        // Another program calls `main` in its own JVM, which must not be replaced.
        return;
      }
      List<String> userOptions = new ArrayList<>();
      for (byte[] option : command.subList(1, program)) {
        userOptions.add(new String(option, StandardCharsets.UTF_8));
      }
      ServerJvm jvm = new ServerJvm(userOptions, System.getenv());
      if (!jvm.mayAddOptions()) {
        return;
      }
      File javaHome = new File(System.getProperty("java.home", ""));
      long heapBytes = AotCache.heapBytes();
      Optional<File> cache = jvm.cache(JarLocation.file().toFile(), javaHome, heapBytes, arguments);
      List<String> chosen = jvm.options(cache, heapBytes, arguments);
      if (chosen.isEmpty()) {
        System.setProperty(ServerJvm.CACHE_PROPERTY, cache.map(File::getPath).orElse(""));
        return;
      }
      // Later options win: these override the start script's, and the user's override these.
      int position = 1 + userOptions.indexOf(BundledRuntime.LAST_SCRIPT_OPTION) + 1;
      command.add(position, ServerJvm.cacheProperty(cache).getBytes(StandardCharsets.UTF_8));
      for (int i = 0; i < chosen.size(); i++) {
        command.add(position + i, chosen.get(i).getBytes(StandardCharsets.UTF_8));
      }
      execute(new File(javaHome, "bin/java").getPath(), command);
    } catch (IOException | RuntimeException | LinkageError e) {
      // The program runs in this JVM instead; it is only slower at first.
    }
  }

  /// Runs the code of a replacement without its effect, so that an AOT cache records it.
  public static void rehearse() throws IOException {
    ServerJvm jvm = new ServerJvm(List.of(), System.getenv());
    File javaHome = new File(System.getProperty("java.home", ""));
    jvm.options(jvm.cache(JarLocation.file().toFile(), javaHome, 0), 0);
    String noProgram = "";
    execute(noProgram, commandLine());
  }

  private static boolean isThisJar(byte[] word) throws IOException {
    File named = new File(new String(word, StandardCharsets.UTF_8));
    return named.isFile()
        && named.getCanonicalFile().equals(JarLocation.file().toFile().getCanonicalFile());
  }

  /// Returns the command line of this process, as bytes since Java may not be able to decode all of
  /// it.
  private static List<byte[]> commandLine() throws IOException {
    List<byte[]> words = new ArrayList<>();
    if (Files.exists(COMMAND_LINE)) {
      byte[] all = Files.readAllBytes(COMMAND_LINE);
      int start = 0;
      for (int i = 0; i < all.length; i++) {
        if (all[i] == 0) {
          words.add(Arrays.copyOfRange(all, start, i));
          start = i + 1;
        }
      }
      return words;
    }
    ProcessHandle.Info info = ProcessHandle.current().info();
    info.command().ifPresent(word -> words.add(word.getBytes(StandardCharsets.UTF_8)));
    for (String word : info.arguments().orElse(new String[0])) {
      words.add(word.getBytes(StandardCharsets.UTF_8));
    }
    return words;
  }

  /// Replaces this process by another program. Returns only if that fails.
  @SuppressWarnings("restricted")
  private static void execute(String program, List<byte[]> arguments) {
    Linker linker = Linker.nativeLinker();
    // Passes addresses as numbers and puts all strings into one buffer, since each further type in
    // the signature would cost milliseconds.
    FunctionDescriptor signature =
        FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_LONG, ValueLayout.JAVA_LONG);
    int size = 8 * (arguments.size() + 1) + program.length() * 4 + 1;
    for (byte[] argument : arguments) {
      size += argument.length + 1;
    }
    ByteBuffer memory = ByteBuffer.allocateDirect(size).order(ByteOrder.nativeOrder());
    long start = MemorySegment.ofBuffer(memory).address();
    int text = 8 * (arguments.size() + 1);
    for (int i = 0; i < arguments.size(); i++) {
      memory.putLong(8 * i, start + text);
      memory.put(text, arguments.get(i));
      text += arguments.get(i).length + 1;
    }
    memory.put(text, program.getBytes(StandardCharsets.UTF_8));
    try {
      int _ =
          (int)
              linker
                  .downcallHandle(linker.defaultLookup().findOrThrow("execv"), signature)
                  .invokeExact(start + text, start);
    } catch (Throwable e) {
      throw new IllegalStateException("execv", e);
    }
  }
}
