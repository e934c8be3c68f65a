package io.binnacle.controllers.certificate;

import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ChangeTrigger;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.certificates.v1.CertificateSigningRequest;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedController;
import io.binnacle.views.client.TypedInformer;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Deletes CertificateSigningRequests at the end of their [Retention].
public final class CsrCleanerController implements TypedController {

  private final TypedInformer<CertificateSigningRequest> csrs;
  private final KubernetesVersion version;
  private final Clock clock;

  public CsrCleanerController(PluginContext context) {
    this.csrs = TypedInformer.of(context, CertificateSigningRequest.TYPE);
    this.version = context.kubernetesFeatures().version();
    this.clock = context.clock();
  }

  @Override
  public List<ChangeTrigger> changeTriggers() {
    return List.of(Triggers.self(CertificateSigningRequest.TYPE));
  }

  @Override
  public int workers() {
    return 1;
  }

  @Override
  public Result reconcile(ObjectKey key, TypedClient client) throws SpiException {
    Optional<CertificateSigningRequest> csr = csrs.get(key);
    Optional<Instant> end = csr.flatMap(request -> Retention.endOf(request, version));
    if (csr.isEmpty() || end.isEmpty()) {
      return new Result.Done();
    }
    Instant now = clock.instant();
    if (end.get().isAfter(now)) {
      return new Result.Again(Duration.between(now, end.get()));
    }
    client.delete(csr.get());
    return new Result.Done();
  }
}
