package io.binnacle.apis.kind;

import io.binnacle.apimachinery.codec.DecoderInput;
import io.binnacle.kernel.strategy.WriteContext;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ObjectValue;
import java.time.Instant;

/// Creates contexts for strategies that are called without a request.
public final class TestWriteContext {
  private TestWriteContext() {}

  public static WriteContext of(UserInfo user, ObjectKey key, Instant now, boolean dryRun) {
    return new WriteContext(
        user,
        "update",
        key,
        now,
        dryRun,
        () -> false,
        _ -> {},
        ObjectValue.empty(),
        DecoderInput.NONE);
  }
}
