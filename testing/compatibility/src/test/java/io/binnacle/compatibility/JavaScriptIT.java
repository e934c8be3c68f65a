package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.distribution.server.Arrangement;
import io.binnacle.distribution.server.Arrangements;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;

/// The JavaScript client: typed clients, objects of any kind, watches, informers. The cases are in
/// `javascript`.
@ExtendWith(ServerPool.Resolver.class)
@Tag(Tier.LONG)
@Tag(Suite.CLIENTS)
class JavaScriptIT {
  @ParameterizedTest
  @Arrangements(usual = "h2")
  void everyCasePasses(Arrangement arrangement, ServerPool servers) throws Exception {
    CaseProgram.JAVASCRIPT.passes(servers.of(arrangement), 32);
  }

  /// Both versions send the same requests but for their transports.
  @ParameterizedTest
  @Arrangements(usual = "memory")
  void everyCasePassesWithTheVersionBefore(Arrangement arrangement, ServerPool servers)
      throws Exception {
    CaseProgram.JAVASCRIPT_1.passes(servers.of(arrangement), 32);
  }

  /// The recipe is copied to where the cases' packages are installed.
  @Test
  void theRecipePasses() throws Exception {
    List<String> script = CaseProgram.JAVASCRIPT.script("example.test.mjs");
    Path installed = Path.of(script.getLast()).resolveSibling(".");
    for (String file : List.of("control-plane.mjs", "example.test.mjs")) {
      Path source = ClientRecipe.SOURCES.resolve("node").resolve(file);
      Files.copy(source, installed.resolve(file), StandardCopyOption.REPLACE_EXISTING);
    }
    List<String> command =
        List.of(script.getFirst(), "--test", "--test-reporter=tap", "example.test.mjs");
    assertThat(ClientRecipe.run(installed, command)).contains("# pass 2");
  }
}
