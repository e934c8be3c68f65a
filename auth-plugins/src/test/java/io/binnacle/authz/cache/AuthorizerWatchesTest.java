package io.binnacle.authz.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.spi.ObjectReader.Following;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.authorization.Decision;
import org.junit.jupiter.api.Test;

class AuthorizerWatchesTest {
  private boolean isSynced;

  @Test
  void aCacheAllowsWhileItLoadsButNotAfterItsWatchHasFailed() throws Exception {
    Decision allow = new Decision.Allow("bound");
    AuthorizerWatches watches = new AuthorizerWatches("RBAC");
    watches.add(
        new Following() {
          @Override
          public boolean synced() {
            return isSynced;
          }

          @Override
          public void close() {}
        });

    assertThat(watches.decide(() -> allow)).isEqualTo(allow);
    isSynced = true;
    assertThat(watches.decide(() -> allow)).isEqualTo(allow);
    isSynced = false;
    assertThatThrownBy(() -> watches.decide(() -> allow)).isInstanceOf(SpiException.class);
  }
}
