package io.binnacle.launcher;

import java.io.File;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Chooses options for the JVM that runs a server, so that it starts quickly and is soon at full
 * speed. The user's own options override them.
 *
 * <p>This class runs in a JVM without a cache, where each lambda would cost milliseconds.
 */
public final class ServerJvm {
  /**
   * The system property with the path of the {@link AotCache}, which the server creates when it is
   * missing. If the property is set, the JVM was started with the options of this class.
   */
  public static final String CACHE_PROPERTY = "binnacle.launcher.cache";

  /** The environment variable that turns off this class if it is {@code false}. */
  public static final String FAST_START_VARIABLE = "BINNACLE_FAST_START";

  /**
   * The options of a server that lives long. They let the optimizing compiler inline less, which
   * halves its work and leaves the compiled code as fast. On two cores it would otherwise take one
   * of them for the first half minute of load.
   */
  public static final List<String> COMPILER_OPTIONS =
      Collections.unmodifiableList(
          Arrays.asList(
              "-XX:FreqInlineSize=100", "-XX:InlineSmallCode=1000", "-XX:MaxInlineLevel=9"));

  /**
   * The option with which a server that lives long needs less heap and CPU time. A cache fits only
   * a JVM with the same size of headers as the one that created it.
   */
  public static final String COMPACT_HEADERS = "-XX:+UseCompactObjectHeaders";

  /** The opposite of {@link #COMPACT_HEADERS}, and the JVM's default. */
  public static final String PLAIN_HEADERS = "-XX:-UseCompactObjectHeaders";

  /** The environment variables from which a JVM takes options. */
  private static final List<String> VARIABLES =
      Arrays.asList("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

  /**
   * Prefixes of user options with which this class adds none: those for debugging and monitoring
   * the JVM, for another cache of classes, and for files of options. A management port, for
   * example, would still be in use when the JVM is restarted. The archive's start script repeats
   * them.
   */
  public static final List<String> DISABLING_OPTIONS =
      Collections.unmodifiableList(
          Arrays.asList(
              "-javaagent",
              "-agentlib",
              "-agentpath",
              "-Xrun",
              "-Xdebug",
              "-Dcom.sun.management",
              "-XX:StartFlightRecording",
              "-XX:AOT",
              "-Xshare",
              "-XX:Shared",
              "-XX:DumpLoadedClassList",
              "-XX:ArchiveClassesAtExit",
              "-XX:+AutoCreateSharedArchive",
              "-XX:Flags",
              "-XX:VMOptionsFile",
              "@"));

  /**
   * Prefixes of user options with which no cache is used, since a cache fits only a JVM that has
   * the same ones.
   */
  private static final List<String> UNCACHEABLE_OPTIONS =
      Arrays.asList("--", "-XX:-UseCompressed", "-XX:ObjectAlignmentInBytes");

  /** The garbage collectors with which a cache can be used. */
  private static final List<String> CACHEABLE_COLLECTORS =
      Arrays.asList("-XX:+UseG1GC", "-XX:+UseSerialGC", "-XX:+UseParallelGC");

  /**
   * The maximum heap above which the JVM would begin with a young generation of more than 64 MB. It
   * derives both sizes from the machine's memory.
   */
  private static final long HEAP_OF_LARGE_MACHINE = 3L << 30;

  private static final int FEW_PROCESSORS = 2;

  private static final String CARRIERS_OPTION = "-Djdk.virtualThreadScheduler.parallelism=";

  private final List<String> userOptions;
  private final Map<String, String> environment;
  private final File hugePagesSetting;
  private final int processors;

  /**
   * @param userOptions the options that the user gave to the JVM
   */
  public ServerJvm(List<String> userOptions, Map<String, String> environment) {
    this(
        userOptions,
        environment,
        TransparentHugePages.SETTING,
        Runtime.getRuntime().availableProcessors());
  }

  ServerJvm(
      List<String> userOptions,
      Map<String, String> environment,
      File hugePagesSetting,
      int processors) {
    this.processors = processors;
    this.hugePagesSetting = hugePagesSetting;
    this.userOptions = BundledRuntime.userOptions(userOptions);
    this.environment = environment;
    for (String variable : VARIABLES) {
      String value = environment.get(variable);
      if (value != null) {
        Collections.addAll(this.userOptions, value.split("[\\s\"']+"));
      }
    }
  }

  /** Returns whether the arguments of the program start a server. */
  public static boolean isServer(String... arguments) {
    if (hostsTests(arguments)) {
      return true;
    }
    List<String> argumentList = Arrays.asList(arguments);
    for (String other : Arrays.asList("-h", "--help", "--help-all", "-V", "--version")) {
      if (argumentList.contains(other)) {
        return false;
      }
    }
    return arguments.length == 0
        || arguments[0].startsWith("-")
        || arguments[0].equals("dev")
        || arguments[0].equals("server")
        || checksWithServer(arguments);
  }

  private static boolean checksWithServer(String... arguments) {
    return arguments.length > 1 && Arrays.asList("rehearse", "validate").contains(arguments[0]);
  }

  /**
   * Returns whether the arguments are those of {@code envtest}, {@code explore} or {@code
   * with-cluster} with a command to run.
   */
  private static boolean hostsTests(String... arguments) {
    return arguments.length > 1
        && Arrays.asList("envtest", "explore", "with-cluster").contains(arguments[0])
        && (!arguments[1].startsWith("-") || Arrays.asList(arguments).contains("--"));
  }

  /** Returns whether this class may add options to those of the user. */
  public boolean mayAddOptions() {
    if ("false".equalsIgnoreCase(environment.get(FAST_START_VARIABLE))) {
      return false;
    }
    for (String option : userOptions) {
      if (startsWithAny(option, DISABLING_OPTIONS)) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns the file of the cache, which need not exist.
   *
   * @param heapBytes the maximum size of the heap
   * @param arguments the arguments of the program
   */
  public Optional<File> cache(File jar, File javaHome, long heapBytes, String... arguments) {
    String otherHeaders = isShortLived(arguments) ? COMPACT_HEADERS : PLAIN_HEADERS;
    for (String option : userOptions) {
      if ((isCollector(option) && !CACHEABLE_COLLECTORS.contains(option))
          || option.equals(otherHeaders)
          || startsWithAny(option, UNCACHEABLE_OPTIONS)) {
        return Optional.empty();
      }
    }
    String use = isShortLived(arguments) ? "ephemeral" : "durable";
    Optional<File> installed = BundledRuntime.cache(jar, javaHome, use);
    // The installed caches are for compressed pointers.
    return installed.isPresent() && heapBytes < AotCache.LARGE_HEAP
        ? installed
        : AotCache.of(
            jar, javaHome, use, heapBytes, environment, System.getProperty("user.home", ""));
  }

  /**
   * Returns the options to add; none if the defaults of the JVM are as good.
   *
   * @param heapBytes the maximum size of the heap
   * @param arguments the arguments of the program
   */
  public List<String> options(Optional<File> cache, long heapBytes, String... arguments) {
    List<String> options = new ArrayList<>();
    if (isShortLived(arguments)) {
      if (!hasUserOption("Tiered")) {
        // The optimizing compiler would cost a short-lived server more time than it saves.
        options.add("-XX:TieredStopAtLevel=1");
      }
      if (hostsTests(arguments) && !hasUserOption("Threshold")) {
        // Startup code runs again for each control plane, so compiling it early pays off.
        options.add("-XX:CompileThresholdScaling=0.2");
      }
      if (!hasUserCollector()) {
        options.add("-XX:+UseSerialGC");
      }
      // Sizes that the user has chosen could conflict with these.
      if (heapBytes > HEAP_OF_LARGE_MACHINE && !hasUserOption("-X")) {
        // Garbage fills all of the young generation, which then stays in memory.
        options.add("-XX:NewSize=64m");
        // Loading the classes would cause a full collection, which also enlarges that generation.
        options.add("-XX:MetaspaceSize=128m");
      }
    } else {
      if (hasOptimizingCompiler() && !hasUserOption("Inline")) {
        options.addAll(COMPILER_OPTIONS);
      }
      if (!hasUserOption("ObjectHeaders") && !hasUserOption("CompressedClassPointers")) {
        options.add(COMPACT_HEADERS);
      }
      if (!hasUserOption("Pages") && TransparentHugePages.mustBeRequested(hugePagesSetting)) {
        options.add(TransparentHugePages.OPTION);
      }
      if (processors == 1 && !hasUserOption("jdk.virtualThreadScheduler")) {
        // Java does not preempt virtual threads, so requests would wait behind a busy one.
        options.add(CARRIERS_OPTION + 2);
      }
    }
    // Another user may have created the file since its path was chosen.
    if (cache.isPresent()
        && cache.get().isFile()
        && (BundledRuntime.provides(cache.get())
            || !FileOwnershipCheck.findWeakness(cache.get().toPath()).isPresent())) {
      options.addAll(AotCache.options(cache.get()));
      if (!compilesAtStartup(processors, arguments)) {
        options.add("-XX:-AOTReplayTraining");
      }
    }
    return options;
  }

  /**
   * Returns whether the JVM compiles the methods that its cache records while it starts. That
   * delays startup unless a CPU core is free for it, which only a production server makes up for.
   */
  public static boolean compilesAtStartup(int processors, String... arguments) {
    return processors > FEW_PROCESSORS || (arguments.length > 0 && arguments[0].equals("server"));
  }

  /** Returns the option that sets {@link #CACHE_PROPERTY}. */
  public static String cacheProperty(Optional<File> cache) {
    return "-D" + CACHE_PROPERTY + "=" + (cache.isPresent() ? cache.get().getPath() : "");
  }

  /** Returns whether the arguments start a server that keeps no data, as tests do. */
  public boolean isShortLived(String... arguments) {
    List<String> argumentList = Arrays.asList(arguments);
    return hostsTests(arguments)
        || checksWithServer(arguments)
        || argumentList.contains("--ephemeral")
        || argumentList.contains("--ephemeral=true")
        || ("true".equalsIgnoreCase(environment.get("BINNACLE_EPHEMERAL"))
            && !argumentList.contains("--ephemeral=false"));
  }

  /** Other builds of HotSpot, such as Zero, would refuse to start with the compiler's options. */
  private static boolean hasOptimizingCompiler() {
    return System.getProperty("java.vm.name", "").contains("Server VM");
  }

  /** Returns whether an option of the user contains this text. */
  private boolean hasUserOption(String text) {
    return String.join(" ", userOptions).contains(text);
  }

  private boolean hasUserCollector() {
    for (String option : userOptions) {
      if (isCollector(option)) {
        return true;
      }
    }
    return false;
  }

  private static boolean startsWithAny(String option, List<String> prefixes) {
    for (String prefix : prefixes) {
      if (option.startsWith(prefix)) {
        return true;
      }
    }
    return false;
  }

  private static boolean isCollector(String option) {
    return option.startsWith("-XX:+Use") && option.endsWith("GC");
  }
}
