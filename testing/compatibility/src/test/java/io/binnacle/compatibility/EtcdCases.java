package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.ProcessResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// etcd's own integration cases, built from a copy of their module in which `go/etcd/outside` takes
/// the place of the members.
final class EtcdCases {
  private static final String MODULE = "go.etcd.io/etcd/tests/v3";
  private static final Duration WITHIN = Duration.ofMinutes(15);
  private static final String REPLACED =
      "(?m)^(func \\(\\w \\*(?:Cluster|Member)\\) )(Launch|Close|WaitOK|WaitMembersForLeader)\\(";

  /// Of the first package, which is mostly about etcd's inside, only the cases of the API count.
  private static final List<Suite> SUITES =
      List.of(
          new Suite("integration", "^Test(V3|Election|STM)"),
          Suite.ofClient(""),
          Suite.ofClient("/concurrency"),
          Suite.ofClient("/connectivity"),
          Suite.ofClient("/experimental/recipes"),
          Suite.ofClient("/lease"),
          Suite.ofClient("/naming"),
          Suite.ofClient("/watch"));

  private final Path sources = ModulePaths.GO_SOURCES.resolve("etcd");
  private final Path copy = ModulePaths.GO_PROGRAMS.resolve("etcd-tests");

  private record Suite(String path, String names) {
    static Suite ofClient(String below) {
      return new Suite("integration/clientv3" + below, "^(Test|Example)");
    }
  }

  /// @param folder where the program is run
  record Case(String name, Path program, Path folder) {}

  /// Builds the programs, and asks them for their cases.
  List<Case> build() throws Exception {
    GoProgram.require();
    copyModule();
    replaceMembers();
    List<String> command = new ArrayList<>(List.of("go", "test", "-c", "-vet=off", "-trimpath"));
    command.addAll(List.of("-ldflags", "-s -w", "-tags=outside", "-modfile=" + moduleFile()));
    command.addAll(List.of("-o", copy.resolve("programs") + "/"));
    SUITES.forEach(suite -> command.add(MODULE + "/" + suite.path()));
    run(command, sources);
    List<Case> cases = new ArrayList<>();
    for (Suite suite : SUITES) {
      Path folder = copy.resolve(suite.path());
      Path program = copy.resolve("programs").resolve(folder.getFileName() + ".test");
      run(List.of(program.toString(), "-test.list=" + suite.names()), folder)
          .lines()
          .forEach(name -> cases.add(new Case(name, program, folder)));
    }
    return cases;
  }

  private void copyModule() throws Exception {
    run(List.of("go", "mod", "download", MODULE), sources);
    Path module = Path.of(run(List.of("go", "list", "-m", "-f={{.Dir}}", MODULE), sources).strip());
    try (Stream<Path> files = Files.walk(module)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path target = copy.resolve(module.relativize(file));
        Files.createDirectories(target.getParent());
        // Without the originals' permissions, which forbid writing.
        Files.write(target, Files.readAllBytes(file));
      }
    }
    // It needs another module, and has none of the cases.
    Files.delete(copy.resolve("integration/cache_test.go"));
  }

  private void replaceMembers() throws Exception {
    Path cluster = copy.resolve("framework/integration/cluster.go");
    Files.writeString(cluster, Files.readString(cluster).replaceAll(REPLACED, "$1inside$2("));
    Files.copy(
        sources.resolve("outside/members.go"),
        cluster.resolveSibling("outside.go"),
        StandardCopyOption.REPLACE_EXISTING);
  }

  /// Ours, with the copy in the place of the module.
  private Path moduleFile() throws Exception {
    Files.writeString(copy.resolve("outside.sum"), Files.readString(sources.resolve("go.sum")));
    String replacement = "replace %s => \"%s\"\n".formatted(MODULE, copy);
    return Files.writeString(
        copy.resolve("outside.mod"), Files.readString(sources.resolve("go.mod")) + replacement);
  }

  private static String run(List<String> command, Path folder) throws Exception {
    ProcessResult ended = ProcessResult.of(command, folder, Map.of(), "", WITHIN);
    assertThat(ended.status()).as("%s: %s%s", command, ended.out(), ended.err()).isZero();
    return ended.out();
  }
}
