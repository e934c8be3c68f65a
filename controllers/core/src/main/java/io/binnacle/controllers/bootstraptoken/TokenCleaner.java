package io.binnacle.controllers.bootstraptoken;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.kinds.token.BootstrapTokenSecret;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Deletes bootstrap tokens that have expired.
public final class TokenCleaner implements Controller {
  private static final int NOT_FOUND = 404;

  private final Informer secrets;
  private final Clock clock;

  public TokenCleaner(PluginContext context) {
    this.secrets = context.informer(BootstrapTokenSecret.SECRETS);
    this.clock = context.clock();
  }

  @Override
  public List<Trigger> triggers() {
    return List.of(
        new Trigger(
            BootstrapTokenSecret.SECRETS,
            secret ->
                BootstrapTokenSecret.of(secret).map(_ -> ObjectMeta.key(secret)).stream()
                    .toList()));
  }

  @Override
  public Result reconcile(ObjectKey key, ControllerClient client) throws SpiException {
    Optional<BootstrapTokenSecret> token = secrets.get(key).flatMap(BootstrapTokenSecret::of);
    Optional<Instant> end = token.flatMap(BootstrapTokenSecret::expiration);
    if (token.isEmpty() || end.isEmpty()) {
      return new Result.Done();
    }
    Instant now = clock.instant();
    if (!token.get().hasExpired(now)) {
      return new Result.Again(Duration.between(now, end.get()));
    }
    try {
      client.delete(
          BootstrapTokenSecret.SECRETS,
          key,
          ObjectValue.of(
              "preconditions",
              ObjectValue.of("uid", Value.of(ObjectMeta.uid(token.get().secret())))));
    } catch (ApiFailure e) {
      // A conflict means that there is a new token with that name, which is reconciled by itself.
      if (e.status().code() != NOT_FOUND && e.kind() != ErrorKind.CONFLICT) {
        throw e;
      }
    }
    return new Result.Done();
  }
}
