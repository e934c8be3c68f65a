package io.binnacle.compatibility;

import io.binnacle.distribution.server.Arrangement;
import io.binnacle.distribution.server.Arrangements;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;

/// The page `/binnacle/ui` in Chromium, through `kubectl proxy`. The cases are in `page`.
@ExtendWith(ServerPool.Resolver.class)
@Tag(Tier.LONG)
@Tag(Suite.CLIENTS)
class PageIT {
  @ParameterizedTest
  @Arrangements(usual = "h2")
  void everyCasePasses(Arrangement arrangement, ServerPool servers) throws Exception {
    CaseProgram.PAGE.passes(servers.of(arrangement), 7);
  }
}
