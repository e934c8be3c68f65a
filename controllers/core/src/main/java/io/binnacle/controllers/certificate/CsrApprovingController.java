package io.binnacle.controllers.certificate;

import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.authorization.v1.ResourceAttributes;
import io.binnacle.views.authorization.v1.SubjectAccessReview;
import io.binnacle.views.authorization.v1.SubjectAccessReviewSpec;
import io.binnacle.views.certificates.v1.CertificateSigningRequest;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedController;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.x509.Csr;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Approves the requests of kubelets for client certificates, if the user who sent a request has
/// the permission.
public final class CsrApprovingController implements TypedController {
  private static final Duration MIN_RETRY_DELAY = Duration.ofSeconds(1);
  private static final Duration MAX_RETRY_DELAY = Duration.ofMinutes(16);

  private final TypedInformer<CertificateSigningRequest> csrs;
  private final Clock clock;

  public CsrApprovingController(PluginContext context) {
    this.csrs = TypedInformer.of(context, CertificateSigningRequest.TYPE);
    this.clock = context.clock();
  }

  /// As in kube-controller-manager.
  @Override
  public Duration firstRetryDelay() {
    return Duration.ofMillis(200);
  }

  @Override
  public List<Trigger> triggers() {
    return List.of(Triggers.self(CertificateSigningRequest.TYPE));
  }

  @Override
  public Result reconcile(ObjectKey key, TypedClient client) throws SpiException {
    Optional<CertificateSigningRequest> found =
        csrs.get(key)
            .filter(csr -> !Csrs.isSigned(csr))
            .filter(csr -> !Csrs.hasCondition(csr, Csrs.APPROVED))
            .filter(csr -> !Csrs.hasCondition(csr, Csrs.DENIED));
    if (found.isEmpty()) {
      return new Result.Done();
    }
    CertificateSigningRequest csr = found.get();
    Optional<Csr> content = Csrs.parse(csr).filter(parsed -> isForKubeletClient(csr, parsed));
    if (content.isEmpty()) {
      return new Result.Done();
    }
    if (csr.spec().username().equals(content.get().subject().commonName())
        && isAllowed(csr, "selfnodeclient", client)) {
      approve(csr, "self kubelet client certificate", client);
    } else if (isAllowed(csr, "nodeclient", client)) {
      approve(csr, "kubelet client certificate", client);
    } else {
      return new Result.Again(retryDelay(csr));
    }
    return new Result.Done();
  }

  private static boolean isForKubeletClient(CertificateSigningRequest csr, Csr content) {
    return Csrs.signer(csr)
        .filter(signer -> signer == Signer.KUBELET_CLIENT)
        .filter(signer -> signer.error(content, Csrs.usages(csr)).isEmpty())
        .isPresent();
  }

  /// Checks whether the user who sent the request may create a virtual subresource of
  /// CertificateSigningRequests.
  private static boolean isAllowed(
      CertificateSigningRequest csr, String subresource, TypedClient client) throws SpiException {
    GroupVersionResource resource = CertificateSigningRequest.TYPE.resource();
    ResourceAttributes attributes =
        new ResourceAttributes()
            .withGroup(resource.group())
            .withVersion("*")
            .withResource(resource.resource())
            .withSubresource(subresource)
            .withVerb("create");
    SubjectAccessReviewSpec spec =
        new SubjectAccessReviewSpec()
            .withResourceAttributes(attributes)
            .withUser(csr.spec().username())
            .withGroups(csr.spec().groups())
            .withUid(csr.spec().uid())
            .withExtra(csr.spec().extra());
    return client.create(new SubjectAccessReview().withSpec(spec)).status().allowed();
  }

  private static void approve(CertificateSigningRequest csr, String what, TypedClient client)
      throws SpiException {
    client.update(
        Csrs.withCondition(
            csr,
            Csrs.APPROVED,
            "AutoApproved",
            "Auto approving " + what + " after SubjectAccessReview."),
        "approval");
  }

  /// Returns the delay until the permission is checked again, since the user may get it later. The
  /// delay grows with the age of the request.
  private Duration retryDelay(CertificateSigningRequest csr) {
    Instant now = clock.instant();
    Duration age = Duration.between(csr.metadata().creationTimestamp().orElse(now), now);
    if (age.compareTo(MIN_RETRY_DELAY) < 0) {
      return MIN_RETRY_DELAY;
    }
    return age.compareTo(MAX_RETRY_DELAY) < 0 ? age : MAX_RETRY_DELAY;
  }
}
