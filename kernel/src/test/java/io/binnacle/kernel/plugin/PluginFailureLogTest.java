package io.binnacle.kernel.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.Meters;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageException.Code;
import org.junit.jupiter.api.Test;

class PluginFailureLogTest {
  private final PluginFailureLog log = new PluginFailureLog(Meters.none(), () -> 0);

  private boolean reports(String method, Throwable failure) {
    log.report(new PluginFailureLog.Source("acme", ExtensionPoint.STORAGE, "a"), method, failure);
    return PluginFailureLog.hasReported(new IllegalStateException("passed on", failure));
  }

  @Test
  void bugsAndOutagesAreFailures() {
    assertThat(reports("start", new NullPointerException())).isTrue();
    assertThat(reports("commit", new StorageException(Code.NO_LEADER, "down"))).isTrue();
  }

  @Test
  void ordinaryResultsAndRejectedStartsAreNotFailures() {
    assertThat(reports("list", new StorageException(Code.COMPACTED, "old"))).isFalse();
    assertThat(reports("list", new StorageException(Code.CLOSED, "closed"))).isFalse();
    assertThat(reports("start", new StorageException(Code.NO_LEADER, "down"))).isFalse();
    assertThat(reports("reconcile", new InterruptedException())).isFalse();
  }

  @Test
  void theServersOwnErrorsAreNotFailures() {
    Status status = Status.failure(503, "ServiceUnavailable", "no quorum");
    assertThat(reports("reconcile", new ControllerClient.ApiFailure(ErrorKind.UNAVAILABLE, status)))
        .isFalse();
    SpiException readError =
        new SpiException(ErrorKind.UNAVAILABLE, "READ", "no quorum", ApiErrors.internal("down"));
    assertThat(reports("authorize", readError)).isFalse();
  }

  @Test
  void anExceptionThatIsThrownAgainDoesNotGrow() {
    RuntimeException constant = new IllegalStateException();
    assertThat(reports("get", constant)).isTrue();
    assertThat(reports("list", constant)).isTrue();
    assertThat(constant.getSuppressed()).hasSize(1);
  }
}
