package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.distribution.server.Arrangement;
import io.binnacle.distribution.server.Arrangements;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;

/// kube-rs: typed and dynamic clients, watchers, reflectors, a controller, leases. The cases are in
/// `rust`. Their first build takes minutes.
@ExtendWith(ServerPool.Resolver.class)
@Tag(Tier.LONG)
@Tag(Suite.CLIENTS)
class KubeRsIT {
  @ParameterizedTest
  @Arrangements(usual = {"memory", "h2", "raft-mapdb"})
  void everyCasePasses(Arrangement arrangement, ServerPool servers) throws Exception {
    CaseProgram.RUST.passes(servers.of(arrangement), 40);
  }

  /// The recipe is a test target of the cases' crate, and so shares their build.
  @Test
  void theRecipePasses() throws Exception {
    String target = "--target-dir=" + ModulePaths.CLIENTS.resolve("rust");
    List<String> command = List.of("cargo", "test", "--locked", "--test=recipe", target);
    assertThat(ClientRecipe.run(ModulePaths.SOURCES.resolve("rust"), command)).contains("2 passed");
  }
}
