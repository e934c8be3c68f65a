package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.distribution.server.Served;
import io.binnacle.testing.ProcessResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;

/// [Cases] of a client in another language. Its sources are under `compatibility`; what it needs of
/// its language's registry is installed below `target` the first time it runs. Where its tools are
/// missing its tests fail.
///
/// Thread-safe.
public final class CaseProgram {
  /// The `kubernetes` package of Python.
  public static final CaseProgram PYTHON =
      new CaseProgram("python", "python", List.of("python3"), CaseProgram::python);

  /// etcd3gw, with Patroni in the same virtual environment.
  static final CaseProgram ETCD_PYTHON =
      new CaseProgram("etcd-python", "etcd-python", List.of("python3"), CaseProgram::python);

  /// `@kubernetes/client-node`.
  public static final CaseProgram JAVASCRIPT = javaScript("v2");

  /// The major version before, which has another HTTP client.
  static final CaseProgram JAVASCRIPT_1 = javaScript("v1");

  /// A browser with the dashboard.
  static final CaseProgram PAGE =
      new CaseProgram(
          "page",
          "page",
          List.of("node", "npm", "chromium"),
          (sources, target) -> javaScript(List.of(sources), target));

  /// kube-rs.
  static final CaseProgram RUST =
      new CaseProgram("rust", "rust", List.of("cargo", "cc"), CaseProgram::rust);

  private static final Duration INSTALLED_WITHIN = Duration.ofMinutes(15);

  private final String language;
  private final String name;
  private final List<Tool> tools;
  private final Installation installation;
  private final ReentrantLock lock = new ReentrantLock();
  private List<String> command = List.of();

  /// Makes a program ready to run.
  private interface Installation {
    /// What starts it.
    List<String> command(Path sources, Path target) throws Exception;
  }

  /// @param language the folder of its sources
  /// @param name the folder that it is installed into
  private CaseProgram(String language, String name, List<String> tools, Installation installation) {
    this.language = language;
    this.name = name;
    this.tools = tools.stream().map(tool -> new Tool(tool, "the client in " + language)).toList();
    this.installation = installation;
  }

  /// Runs every case against a server, of which all have to pass.
  ///
  /// @param fewest so many there are at least
  void passes(Served server, int fewest) throws Exception {
    passes(Cases.atLeast(fewest), List.of(server.kubeconfig().toString()));
  }

  void passes(Cases cases, List<String> arguments) throws Exception {
    passes(cases, List.of(), arguments, Map.of());
  }

  /// @param wrapper what the program's command starts with, if anything
  /// @param variables added to the program's environment
  void passes(
      Cases cases, List<String> wrapper, List<String> arguments, Map<String, String> variables)
      throws Exception {
    Map<String, String> environment = new HashMap<>(variables);
    environment.put("PYTHONDONTWRITEBYTECODE", "1");
    tools.forEach(Tool::require);
    cases.pass(
        Stream.of(wrapper, command(), arguments).flatMap(List::stream).toList(),
        target(),
        environment);
  }

  /// The command that runs another script beside the main one, with the same interpreter and
  /// packages.
  public List<String> script(String file) throws Exception {
    tools.forEach(Tool::require);
    List<String> main = command();
    return List.of(main.getFirst(), Path.of(main.getLast()).resolveSibling(file).toString());
  }

  private List<String> command() throws Exception {
    lock.lock();
    try {
      if (command.isEmpty()) {
        Files.createDirectories(target());
        command = installation.command(sources(), target());
      }
      return command;
    } finally {
      lock.unlock();
    }
  }

  private static List<String> python(Path sources, Path target) throws Exception {
    String python = target.resolve("venv/bin/python").toString();
    run(target, "python3", "-m", "venv", "venv");
    run(
        target,
        python,
        "-m",
        "pip",
        "install",
        "--quiet",
        "--disable-pip-version-check",
        "--requirement",
        sources.resolve("requirements.txt").toString());
    return List.of(python, sources.resolve("main.py").toString());
  }

  /// @param version the folder that names the client's version
  private static CaseProgram javaScript(String version) {
    return new CaseProgram(
        "javascript",
        "javascript-" + version,
        List.of("node", "npm"),
        (sources, target) -> javaScript(List.of(sources, sources.resolve(version)), target));
  }

  /// Packages are looked for beside the sources, so these are copied to where packages may lie.
  private static List<String> javaScript(List<Path> folders, Path target) throws Exception {
    for (Path folder : folders) {
      try (Stream<Path> files = Files.list(folder)) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          Path copy = target.resolve(file.getFileName());
          Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
        }
      }
    }
    run(target, "npm", "ci", "--omit=dev", "--ignore-scripts", "--no-audit", "--no-fund");
    return List.of("node", target.resolve("main.js").toString());
  }

  private static List<String> rust(Path sources, Path target) throws Exception {
    run(sources, "cargo", "build", "--locked", "--quiet", "--target-dir", target.toString());
    return List.of(target.resolve("debug/kubers").toString());
  }

  private static void run(Path directory, String... command) throws Exception {
    ProcessResult ended =
        ProcessResult.of(List.of(command), directory, Map.of(), "", INSTALLED_WITHIN);
    assertThat(ended.status())
        .as("%s: %s%s", String.join(" ", command), ended.out(), ended.err())
        .isZero();
  }

  private Path sources() {
    return ModulePaths.SOURCES.resolve(language);
  }

  private Path target() {
    return ModulePaths.CLIENTS.resolve(name);
  }
}
