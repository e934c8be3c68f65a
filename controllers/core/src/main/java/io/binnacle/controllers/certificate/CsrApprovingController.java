package io.binnacle.controllers.certificate;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.x509.Csr;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Approves the requests of kubelets for client certificates, if the user who sent a request has
/// the permission.
public final class CsrApprovingController implements Controller {
  private static final GroupVersionResource ACCESS_REVIEWS =
      new GroupVersionResource("authorization.k8s.io", "v1", "subjectaccessreviews");
  private static final Duration MIN_RETRY_DELAY = Duration.ofSeconds(1);
  private static final Duration MAX_RETRY_DELAY = Duration.ofMinutes(16);

  private final Informer requests;
  private final Clock clock;

  public CsrApprovingController(PluginContext context) {
    this.requests = context.informer(Csrs.RESOURCE);
    this.clock = context.clock();
  }

  @Override
  public List<Trigger> triggers() {
    return List.of(Trigger.self(Csrs.RESOURCE));
  }

  @Override
  public Result reconcile(ObjectKey key, ControllerClient client) throws SpiException {
    Optional<ObjectValue> found =
        requests
            .get(key)
            .filter(request -> !Csrs.isSigned(request))
            .filter(request -> !Csrs.hasCondition(request, Csrs.APPROVED))
            .filter(request -> !Csrs.hasCondition(request, Csrs.DENIED));
    if (found.isEmpty()) {
      return new Result.Done();
    }
    ObjectValue request = found.get();
    Optional<Csr> content =
        Csrs.parse(request).filter(parsed -> isForKubeletClient(request, parsed));
    if (content.isEmpty()) {
      return new Result.Done();
    }
    if (request.hasTextAt(content.get().subject().commonName(), "spec", "username")
        && isAllowed(request, "selfnodeclient", client)) {
      approve(request, "self kubelet client certificate", client);
    } else if (isAllowed(request, "nodeclient", client)) {
      approve(request, "kubelet client certificate", client);
    } else {
      return new Result.Again(retryDelay(request));
    }
    return new Result.Done();
  }

  private static boolean isForKubeletClient(ObjectValue request, Csr content) {
    return Csrs.signer(request)
        .filter(signer -> signer == Signer.KUBELET_CLIENT)
        .filter(signer -> signer.error(content, Csrs.usages(request)).isEmpty())
        .isPresent();
  }

  /// Checks whether the user who sent the request may create a virtual subresource of
  /// CertificateSigningRequests.
  private static boolean isAllowed(ObjectValue request, String subresource, ControllerClient client)
      throws SpiException {
    ObjectValue attributes =
        ObjectValue.builder()
            .put("group", Csrs.RESOURCE.group())
            .put("version", "*")
            .put("resource", Csrs.RESOURCE.resource())
            .put("subresource", subresource)
            .put("verb", "create")
            .build();
    ObjectValue.Builder spec = ObjectValue.builder().put("resourceAttributes", attributes);
    request.at("spec", "username").ifPresent(user -> spec.put("user", user));
    for (String field : List.of("groups", "uid", "extra")) {
      request.at("spec", field).ifPresent(value -> spec.put(field, value));
    }
    ObjectValue review =
        ObjectValue.builder()
            .put("apiVersion", ACCESS_REVIEWS.apiVersion())
            .put("kind", "SubjectAccessReview")
            .put("spec", spec.build())
            .build();
    return client.create(ACCESS_REVIEWS, "", review).flag("status", "allowed");
  }

  private static void approve(ObjectValue request, String what, ControllerClient client)
      throws SpiException {
    var _ =
        client.update(
            Csrs.RESOURCE,
            "approval",
            Csrs.withCondition(
                request,
                Csrs.APPROVED,
                "AutoApproved",
                "Auto approving " + what + " after SubjectAccessReview."));
  }

  /// Returns the delay until the permission is checked again, since the user may get it later. The
  /// delay grows with the age of the request.
  private Duration retryDelay(ObjectValue request) {
    Instant now = clock.instant();
    Duration age = Duration.between(ObjectMeta.created(request).orElse(now), now);
    if (age.compareTo(MIN_RETRY_DELAY) < 0) {
      return MIN_RETRY_DELAY;
    }
    return age.compareTo(MAX_RETRY_DELAY) < 0 ? age : MAX_RETRY_DELAY;
  }
}
