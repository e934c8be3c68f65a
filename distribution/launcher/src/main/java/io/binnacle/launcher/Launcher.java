package io.binnacle.launcher;

import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The main class of {@code binnacle.jar}. On Java 25 or later, runs the program itself; on an older
 * Java, finds an installed JDK 25 and runs the same jar with it.
 *
 * <p>The new process uses this one's standard streams. When this process is told to stop, it stops
 * the new one first. When this process is killed, the new one notices that and exits: the system
 * property {@value #PARENT_PID_PROPERTY} has the id of the process to watch.
 */
public final class Launcher {
  /** The system property that passes the launcher's process id to the new process. */
  public static final String PARENT_PID_PROPERTY = "binnacle.launcher.pid";

  private static final int REQUIRED_VERSION = 25;
  private static final String MAIN_CLASS = "io.binnacle.cli.Main";
  private static final int FAILURE_STATUS = 1;

  /** The time limit for a stop. The server itself stops within ten seconds. */
  private static final long STOP_SECONDS = 15;

  private Launcher() {}

  public static void main(String[] arguments) throws Exception {
    if (featureVersion(System.getProperty("java.specification.version", "8")) >= REQUIRED_VERSION) {
      // The program is compiled for Java 25 and this class for Java 8, so its main class is loaded
      // by name.
      Class.forName(MAIN_CLASS).getMethod("main", String[].class).invoke(null, (Object) arguments);
      return;
    }
    Optional<File> java = JavaFinder.ofThisMachine().find(REQUIRED_VERSION);
    if (!java.isPresent()) {
      System.err.println(
          "binnacle: needs Java "
              + REQUIRED_VERSION
              + ", but this is Java "
              + System.getProperty("java.version")
              + "; install a JDK "
              + REQUIRED_VERSION
              + " (https://adoptium.net) or set BINNACLE_JAVA_HOME to one");
      System.exit(FAILURE_STATUS);
      return;
    }
    if (haveUndecodableCharacters(arguments)) {
      System.err.println(
          "binnacle: warning: the arguments contain characters that this locale cannot represent;"
              + " they become question marks; start with LC_ALL=C.UTF-8");
    }
    System.exit(run(command(java.get(), arguments)));
  }

  /** Returns whether the arguments contain a character that Java could not decode. */
  public static boolean haveUndecodableCharacters(String... arguments) {
    return String.join("", arguments).indexOf('\uFFFD') >= 0;
  }

  /** Returns the feature version of Java: 8 for {@code 1.8}, 17 for {@code 17}. */
  static int featureVersion(String specificationVersion) {
    return Integer.parseInt(
        specificationVersion.startsWith("1.")
            ? specificationVersion.substring(2)
            : specificationVersion);
  }

  private static List<String> command(File java, String[] arguments)
      throws IOException, URISyntaxException {
    File jar = new File(Launcher.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    List<String> command = new ArrayList<>();
    command.add(java.getPath());
    // The options that this Java was started with, such as -Xmx.
    List<String> userOptions = ManagementFactory.getRuntimeMXBean().getInputArguments();
    ServerJvm jvm = new ServerJvm(userOptions, System.getenv());
    if (ServerJvm.isServer(arguments) && jvm.mayAddOptions()) {
      File javaHome = java.getCanonicalFile().getParentFile().getParentFile();
      long heapBytes = Runtime.getRuntime().maxMemory();
      Optional<File> cache = jvm.cache(jar, javaHome, heapBytes, arguments);
      command.addAll(jvm.options(cache, heapBytes, arguments));
      command.add(ServerJvm.cacheProperty(cache));
    }
    command.addAll(userOptions);
    command.add("-D" + PARENT_PID_PROPERTY + "=" + processId());
    command.add("-jar");
    command.add(jar.getPath());
    Collections.addAll(command, arguments);
    return command;
  }

  /** Returns the process id, which Java 8 has only in its runtime bean's name, {@code pid@host}. */
  private static String processId() {
    String name = ManagementFactory.getRuntimeMXBean().getName();
    int at = name.indexOf('@');
    return at < 0 ? name : name.substring(0, at);
  }

  /**
   * Runs a process with this one's standard streams, and stops it when this one is told to stop.
   *
   * @return its exit status
   */
  private static int run(List<String> command) throws IOException, InterruptedException {
    Process process = new ProcessBuilder(command).inheritIO().start();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(process)));
    return process.waitFor();
  }

  /**
   * Stops the new process, waits for it and exits with its status. Also runs at a normal exit, when
   * the process has already ended.
   */
  private static void stop(Process process) {
    process.destroy();
    // Ends this Java by halt, since exit would wait for the shutdown hook that runs this method.
    try {
      if (process.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
        Runtime.getRuntime().halt(process.exitValue());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    process.destroyForcibly();
    Runtime.getRuntime().halt(FAILURE_STATUS);
  }
}
