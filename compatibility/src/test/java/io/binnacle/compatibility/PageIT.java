package io.binnacle.compatibility;

import io.binnacle.distribution.server.Arrangement;
import io.binnacle.distribution.server.Arrangements;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;

/// The page `/binnacle/ui` in Chromium, through `kubectl proxy`. The cases are in `page`.
@ExtendWith(ServerPool.Resolver.class)
@EnabledIfSystemProperty(named = "binnacle.clients", matches = "all")
class PageIT {
  @ParameterizedTest
  @Arrangements(usual = "h2")
  void everyCasePasses(Arrangement arrangement, ServerPool servers) throws Exception {
    CaseProgram.PAGE.passes(servers.of(arrangement), 7);
  }
}
