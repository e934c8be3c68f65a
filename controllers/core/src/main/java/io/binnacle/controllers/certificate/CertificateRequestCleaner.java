package io.binnacle.controllers.certificate;

import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.ResourceObject;
import io.binnacle.views.ResourceType;
import io.binnacle.views.certificates.v1.CertificateSigningRequest;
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
import java.util.function.Function;

/// Deletes certificate requests when they have been kept for long enough.
public final class CertificateRequestCleaner<T extends ResourceObject<T>>
    implements TypedController {
  /// By then, the kubelet has either copied the certificate or needs a new request.
  private static final Duration POD_REQUEST_RETENTION = Duration.ofMinutes(15);

  private final TypedInformer<T> requests;
  private final Function<T, Optional<Instant>> endOf;
  private final Clock clock;

  private CertificateRequestCleaner(
      ResourceType<T> type, Function<T, Optional<Instant>> endOf, PluginContext context) {
    this.requests = TypedInformer.of(context, type);
    this.endOf = endOf;
    this.clock = context.clock();
  }

  /// Deletes CertificateSigningRequests at the end of their [Retention].
  public static TypedController ofCsrs(PluginContext context) {
    KubernetesVersion version = context.kubernetesFeatures().version();
    return new CertificateRequestCleaner<>(
        CertificateSigningRequest.TYPE, csr -> Retention.endOf(csr, version), context);
  }

  /// Deletes PodCertificateRequests by their age, whatever their state.
  public static TypedController ofPodRequests(PluginContext context) {
    return new CertificateRequestCleaner<>(
        PodCertificateRequest.TYPE,
        request ->
            request.metadata().creationTimestamp().map(time -> time.plus(POD_REQUEST_RETENTION)),
        context);
  }

  @Override
  public List<Trigger> triggers() {
    return List.of(Triggers.self(requests.type()));
  }

  @Override
  public int workers() {
    return 1;
  }

  @Override
  public Result reconcile(ObjectKey key, TypedClient client) throws SpiException {
    Optional<T> request = requests.get(key);
    Optional<Instant> end = request.flatMap(endOf);
    if (request.isEmpty() || end.isEmpty()) {
      return new Result.Done();
    }
    Instant now = clock.instant();
    if (end.get().isAfter(now)) {
      return new Result.Again(Duration.between(now, end.get()));
    }
    client.delete(request.get());
    return new Result.Done();
  }
}
