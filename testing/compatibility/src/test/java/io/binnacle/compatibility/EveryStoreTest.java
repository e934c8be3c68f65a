package io.binnacle.compatibility;

import io.binnacle.distribution.server.Arrangement;
import io.binnacle.distribution.server.Arrangements;
import io.binnacle.distribution.server.Served;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.util.Locale;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;

/// Tests that run once for each store of the run.
@ParameterizedClass(name = "{0}")
@Arrangements(usual = "raft-mapdb", external = true)
@ExtendWith(ServerPool.Resolver.class)
@Tag(Tier.FULL)
@Tag(Suite.CLIENTS)
public abstract class EveryStoreTest {
  @Parameter Arrangement arrangement = Arrangement.alone("memory");

  /// Shared with other tests.
  protected Served server;

  /// What the name of the test's own namespace begins with.
  protected String prefix;

  @BeforeEach
  final void findServer(ServerPool servers, TestInfo test) throws Exception {
    server = servers.of(arrangement);
    prefix = test.getTestMethod().orElseThrow().getName().toLowerCase(Locale.ROOT) + "-";
  }
}
