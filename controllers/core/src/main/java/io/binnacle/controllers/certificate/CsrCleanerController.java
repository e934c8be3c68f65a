package io.binnacle.controllers.certificate;

import io.binnacle.controllers.meta.ObjectMeta;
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

/// Deletes CertificateSigningRequests at the end of their [Retention].
public final class CsrCleanerController implements Controller {
  private static final int NOT_FOUND = 404;

  private final Informer requests;
  private final Clock clock;

  public CsrCleanerController(PluginContext context) {
    this.requests = context.informer(Csrs.RESOURCE);
    this.clock = context.clock();
  }

  @Override
  public List<Trigger> triggers() {
    return List.of(Trigger.self(Csrs.RESOURCE));
  }

  @Override
  public int workers() {
    return 1;
  }

  @Override
  public Result reconcile(ObjectKey key, ControllerClient client) throws SpiException {
    Optional<ObjectValue> request = requests.get(key);
    Optional<Instant> end = request.flatMap(Retention::endOf);
    if (request.isEmpty() || end.isEmpty()) {
      return new Result.Done();
    }
    Instant now = clock.instant();
    if (end.get().isAfter(now)) {
      return new Result.Again(Duration.between(now, end.get()));
    }
    try {
      client.delete(
          Csrs.RESOURCE,
          key,
          ObjectValue.of(
              "preconditions", ObjectValue.of("uid", Value.of(ObjectMeta.uid(request.get())))));
    } catch (ApiFailure e) {
      if (e.status().code() != NOT_FOUND) {
        throw e;
      }
    }
    return new Result.Done();
  }
}
