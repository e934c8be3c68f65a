package io.binnacle.benchmarks;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The flags of a benchmark's command line, each with a value. Each flag can be read once; of a
/// repeated one the last counts, unless all are asked for. Used by one thread.
public final class Flags {
  static final int USAGE_ERROR = 2;

  private final Map<String, List<String>> unread = new LinkedHashMap<>();

  private Flags() {}

  /// Reads the options of a benchmark.
  ///
  /// @throws IllegalArgumentException for a bad value, and for a flag that `options` does not read
  public static <T> T parse(String[] arguments, Function<Flags, T> options) {
    Flags flags = new Flags();
    for (int i = 0; i < arguments.length; i += 2) {
      if (i + 1 == arguments.length) {
        throw new IllegalArgumentException(arguments[i] + " needs a value");
      }
      flags.unread.computeIfAbsent(arguments[i], _ -> new ArrayList<>()).add(arguments[i + 1]);
    }
    T parsed = options.apply(flags);
    if (!flags.unread.isEmpty()) {
      throw new IllegalArgumentException(
          "unknown flag " + String.join(", ", flags.unread.keySet()));
    }
    return parsed;
  }

  /// Returns what `parser` makes of the arguments; if it refuses them, prints the reason and the
  /// usage, and ends the process.
  public static <T> T parseOrExit(String[] arguments, Function<String[], T> parser, String usage) {
    try {
      return parser.apply(arguments);
    } catch (IllegalArgumentException e) {
      System.err.println(e.getMessage());
      System.err.print(usage);
      System.exit(USAGE_ERROR);
      throw e;
    }
  }

  /// Returns the values of a flag that may be repeated.
  public List<String> all(String name) {
    List<String> values = unread.remove(name);
    return values == null ? List.of() : List.copyOf(values);
  }

  public Optional<String> text(String name) {
    List<String> values = all(name);
    return values.isEmpty() ? Optional.empty() : Optional.of(values.getLast());
  }

  public int positive(String name, int otherwise) {
    Optional<String> value = text(name);
    if (value.isPresent() && !value.get().matches("[1-9]\\d{0,8}")) {
      throw new IllegalArgumentException(name + ": " + value.get() + " is not a positive number");
    }
    return value.map(Integer::parseInt).orElse(otherwise);
  }

  /// Returns a size such as `512Mi` or `4Gi` in bytes.
  public long bytes(String name, long otherwise) {
    Optional<String> value = text(name);
    if (value.isEmpty()) {
      return otherwise;
    }
    String size = value.get();
    if (!size.matches("[1-9]\\d{0,5}[MG]i")) {
      throw new IllegalArgumentException(
          name + ": " + size + " is not a size such as 512Mi or 4Gi");
    }
    return Long.parseLong(size.substring(0, size.length() - 2)) << (size.endsWith("Gi") ? 30 : 20);
  }

  /// Returns an absolute path, which stays right for processes in other directories.
  public Optional<Path> path(String name) {
    return text(name).map(value -> Path.of(value).toAbsolutePath());
  }

  /// Returns a file that must exist.
  public Optional<Path> file(String name) {
    Optional<Path> file = path(name);
    if (file.isPresent() && !Files.isRegularFile(file.get())) {
      throw new IllegalArgumentException(name + ": " + file.get() + " is not a file");
    }
    return file;
  }

  /// Returns a directory that must contain these programs.
  public Optional<Path> programs(String name, List<String> programs) {
    Optional<Path> directory = path(name);
    for (String program : programs) {
      if (directory.isPresent() && !Files.isExecutable(directory.get().resolve(program))) {
        throw new IllegalArgumentException(name + ": " + directory.get() + " has no " + program);
      }
    }
    return directory;
  }

  /// The server's jar: `--jar`, or the one that the build has made.
  public Path jar() {
    return path("--jar").orElse(Path.of("distribution", "target", "binnacle.jar").toAbsolutePath());
  }

  /// The server: `--jar`, `--store` and `--server-flag`.
  ///
  /// @param jvmDefaults come first, so that a user's flags override them
  public ServerSetup server(String... jvmDefaults) {
    List<String> allFlags = Stream.concat(Stream.of(jvmDefaults), jvmFlags().stream()).toList();
    return new ServerSetup(jar(), text("--store").orElse("raft-mapdb"), allFlags);
  }

  /// Where data is kept: `--directory`, or the temporary directory.
  public Path directory() {
    return path("--directory").orElse(Path.of(System.getProperty("java.io.tmpdir")));
  }

  /// The comma-separated names after `--only`, or all `known` names without the flag.
  public Set<String> only(String... known) {
    Set<String> only =
        all("--only").stream()
            .flatMap(names -> Stream.of(names.toLowerCase(Locale.ROOT).split(",", -1)))
            .collect(Collectors.toUnmodifiableSet());
    for (String name : only) {
      if (!List.of(known).contains(name)) {
        throw new IllegalArgumentException("--only: unknown name " + name);
      }
    }
    return only.isEmpty() ? Set.of(known) : only;
  }

  /// The flags for the server's JVM.
  public List<String> jvmFlags() {
    return all("--server-flag");
  }
}
