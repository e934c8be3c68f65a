package io.binnacle.controllers.certificate;

import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ChangeTrigger;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.certificates.v1.PodCertificateRequest;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedController;
import io.binnacle.views.client.TypedInformer;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Deletes PodCertificateRequests 15 minutes after their creation, whatever their state. By then,
/// the kubelet has either copied the certificate or needs a new request.
public final class PodCertificateRequestCleaner implements TypedController {
  private static final Duration RETENTION = Duration.ofMinutes(15);

  private final TypedInformer<PodCertificateRequest> requests;
  private final Clock clock;

  public PodCertificateRequestCleaner(PluginContext context) {
    this.requests = TypedInformer.of(context, PodCertificateRequest.TYPE);
    this.clock = context.clock();
  }

  @Override
  public List<ChangeTrigger> changeTriggers() {
    return List.of(Triggers.self(PodCertificateRequest.TYPE));
  }

  @Override
  public int workers() {
    return 1;
  }

  @Override
  public Result reconcile(ObjectKey key, TypedClient client) throws SpiException {
    Optional<PodCertificateRequest> request = requests.get(key);
    Optional<Instant> created = request.flatMap(found -> found.metadata().creationTimestamp());
    if (request.isEmpty() || created.isEmpty()) {
      return new Result.Done();
    }
    Duration remaining = Duration.between(clock.instant(), created.get().plus(RETENTION));
    if (remaining.isPositive()) {
      return new Result.Again(remaining);
    }
    client.delete(request.get());
    return new Result.Done();
  }
}
