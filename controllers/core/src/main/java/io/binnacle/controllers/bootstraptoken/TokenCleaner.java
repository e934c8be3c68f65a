package io.binnacle.controllers.bootstraptoken;

import static io.binnacle.controllers.common.ExpectedFailure.CONFLICT;
import static io.binnacle.controllers.common.ExpectedFailure.attempt;

import io.binnacle.kinds.token.BootstrapTokenSecret;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedController;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.Secret;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Deletes bootstrap tokens that have expired.
public final class TokenCleaner implements TypedController {

  private final TypedInformer<Secret> secrets;
  private final Clock clock;

  public TokenCleaner(PluginContext context) {
    this.secrets = TypedInformer.of(context, Secret.TYPE);
    this.clock = context.clock();
  }

  @Override
  public List<Trigger> triggers() {
    return List.of(
        Triggers.of(
            Secret.TYPE,
            secret ->
                BootstrapTokenSecret.of(secret.json()).map(_ -> secret.key()).stream().toList()));
  }

  @Override
  public Result reconcile(ObjectKey key, TypedClient client) throws SpiException {
    Optional<BootstrapTokenSecret> token =
        secrets.get(key).map(Secret::json).flatMap(BootstrapTokenSecret::of);
    Optional<Instant> end = token.flatMap(BootstrapTokenSecret::expiration);
    if (token.isEmpty() || end.isEmpty()) {
      return new Result.Done();
    }
    Instant now = clock.instant();
    if (!token.get().hasExpired(now)) {
      return new Result.Again(Duration.between(now, end.get()));
    }
    // A conflict means that there is a new token with that name, which is reconciled by itself.
    attempt(() -> client.delete(Secret.of(token.get().secret())), CONFLICT);
    return new Result.Done();
  }
}
