package io.binnacle.compatibility;

import io.binnacle.distribution.server.Arrangement;
import io.binnacle.distribution.server.Arrangements;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import org.junit.jupiter.api.Tag;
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
}
