package io.binnacle.compatibility;

import io.binnacle.distribution.server.Arrangement;
import io.binnacle.distribution.server.Arrangements;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;

/// The Python client: typed and dynamic clients, watches, informers, leader election, manifests.
/// The cases are in `python`.
@ExtendWith(ServerPool.Resolver.class)
@Tag(Tier.LONG)
@Tag(Suite.CLIENTS)
class PythonIT {
  @ParameterizedTest
  @Arrangements(usual = "raft-mapdb")
  void everyCasePasses(Arrangement arrangement, ServerPool servers) throws Exception {
    CaseProgram.PYTHON.passes(servers.of(arrangement), 43);
  }
}
