package io.binnacle.admission.imagepolicy;

import static io.binnacle.admission.AdmissionRequests.ephemeralContainers;
import static io.binnacle.admission.AdmissionRequests.isCreateOrUpdate;
import static io.binnacle.admission.AdmissionRequests.object;

import io.binnacle.admission.AdmissionErrors;
import io.binnacle.admission.imagepolicy.ImagePolicySettings.ImagePolicy;
import io.binnacle.apimachinery.cache.BoundedCache;
import io.binnacle.spi.Checkable;
import io.binnacle.spi.Lifecycle;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionContext;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.admission.ValidatingAdmission;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.spi.webhook.ReviewClient;
import io.binnacle.spi.webhook.WebhookClient.CallFailure;
import io.binnacle.views.core.v1.Container;
import io.binnacle.views.core.v1.Pod;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The admission plugin ImagePolicyWebhook: a webhook decides by an ImageReview whether the images
/// of a pod may be used. Thread-safe.
public final class ImagePolicyWebhook implements ValidatingAdmission, Lifecycle, Checkable {
  private static final int MAX_CACHED_REVIEWS = 1024;
  private static final String EPHEMERAL_CONTAINERS = "ephemeralcontainers";
  private static final String GROUP = ".image-policy.k8s.io/";
  private static final String AUDIT_PREFIX = "imagepolicywebhook" + GROUP;
  private static final Duration LONGEST_CALL = Duration.ofSeconds(30);

  private final ImagePolicy settings;
  private final PluginContext context;
  private volatile Supplier<Webhook> webhook =
      () -> {
        throw new IllegalStateException("the plugin has not been started");
      };

  /// A webhook and the `status` that it returned for each `spec`. Both are replaced when the
  /// kubeconfig file changes.
  private record Webhook(ReviewClient client, BoundedCache<ObjectValue, ObjectValue> cache) {}

  public static ImagePolicyWebhook of(ImagePolicySettings settings, PluginContext context) {
    return new ImagePolicyWebhook(settings.imagePolicy(), context);
  }

  ImagePolicyWebhook(ImagePolicy settings, PluginContext context) {
    this.settings = settings;
    this.context = context;
  }

  @Override
  public void check() throws SpiException {
    open();
  }

  @Override
  public void start() throws SpiException {
    webhook = context.watchFiles(List.of(settings.kubeConfigFile()), this::open);
  }

  private Webhook open() throws SpiException {
    return new Webhook(
        context.reviewClient(settings.kubeConfigFile(), settings.firstPause()),
        new BoundedCache<>(MAX_CACHED_REVIEWS, context.clock(), this::ttl));
  }

  private Duration ttl(ObjectValue status) {
    return status.flag("allowed") ? settings.approvalsAreCached() : settings.denialsAreCached();
  }

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    return isCreateOrUpdate(operation)
        && resource.equals(Pod.TYPE.resource())
        && (subresource.isEmpty() || subresource.equals(EPHEMERAL_CONTAINERS));
  }

  @Override
  public Verdict validate(AdmissionRequest request) {
    AdmissionContext admission = request.context();
    ObjectValue spec = reviewSpec(request);
    Webhook current = webhook.get();
    Optional<ObjectValue> cached = current.cache().find(spec);
    ObjectValue status;
    if (cached.isPresent()) {
      status = cached.get();
    } else {
      try {
        status = review(current.client(), spec, admission.remainingTime());
      } catch (CallFailure e) {
        return withoutAnswer(request, admission, e);
      }
      current.cache().put(spec, status);
    }
    ObjectValue annotations = status.object("auditAnnotations").orElse(ObjectValue.empty());
    for (String name : annotations.names()) {
      admission.annotateAudit(AUDIT_PREFIX + name, annotations.text(name).orElse(""));
    }
    if (status.flag("allowed")) {
      return Verdict.allowed();
    }
    String reason = status.text("reason").orElse("");
    return AdmissionErrors.deny(
        request,
        reason.isEmpty()
            ? "one or more images rejected by webhook backend"
            : "image policy webhook backend denied one or more images: " + reason);
  }

  private Verdict withoutAnswer(
      AdmissionRequest request, AdmissionContext admission, CallFailure failure) {
    if (!settings.defaultAllow()) {
      return AdmissionErrors.deny(request, String.valueOf(failure.getMessage()));
    }
    admission.annotateAudit(AUDIT_PREFIX + "failed-open", "true");
    return Verdict.allowed();
  }

  private static ObjectValue review(ReviewClient client, ObjectValue spec, Duration remaining)
      throws CallFailure {
    ObjectValue review =
        ObjectValue.builder()
            .put("apiVersion", "imagepolicy.k8s.io/v1alpha1")
            .put("kind", "ImageReview")
            .put("spec", spec)
            .build();
    Duration timeout = remaining.compareTo(LONGEST_CALL) < 0 ? remaining : LONGEST_CALL;
    return client.review(review, timeout).object("status").orElse(ObjectValue.empty());
  }

  private static ObjectValue reviewSpec(AdmissionRequest request) {
    Pod pod = object(request, Pod.TYPE);
    Stream<Container> reviewed =
        request.subresource().isEmpty()
            ? Stream.concat(pod.spec().containers().stream(), pod.spec().initContainers().stream())
            : ephemeralContainers(pod.spec()).stream();
    List<Value> containers =
        reviewed.<Value>map(each -> ObjectValue.of("image", Value.of(each.image()))).toList();
    ObjectValue.Builder annotations = ObjectValue.builder();
    pod.annotations()
        .forEach(
            (key, value) -> {
              if (key.contains(GROUP)) {
                annotations.put(key, value);
              }
            });
    ObjectValue.Builder spec = ObjectValue.builder().put("containers", new ListValue(containers));
    if (annotations.size() > 0) {
      spec.put("annotations", annotations.build());
    }
    return spec.put("namespace", request.key().namespace()).build();
  }
}
