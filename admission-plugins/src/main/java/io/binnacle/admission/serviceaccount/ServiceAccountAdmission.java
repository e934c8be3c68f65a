package io.binnacle.admission.serviceaccount;

import static io.binnacle.admission.AdmissionRequests.changedIfDifferent;
import static io.binnacle.admission.AdmissionRequests.object;

import io.binnacle.admission.AdmissionErrors;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.MutatingAdmission;
import io.binnacle.spi.admission.Mutation;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.admission.ValidatingAdmission;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.client.TypedReader;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.PodSpec;
import io.binnacle.views.core.v1.ServiceAccount;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/// The admission plugin ServiceAccount: sets the service account of new pods to `default` if they
/// name none, checks that it exists, and adds its image pull secrets and the volume with its token.
/// Thread-safe.
public final class ServiceAccountAdmission implements MutatingAdmission, ValidatingAdmission {
  private static final String EPHEMERAL = "ephemeralcontainers";
  private static final String MIRROR_ANNOTATION = "kubernetes.io/config.mirror";
  private static final String ENFORCE_ANNOTATION = "kubernetes.io/enforce-mountable-secrets";

  /// The values that upstream parses as true.
  private static final Set<String> TRUE_TEXTS = Set.of("1", "t", "true");

  private final ServiceAccountLookup accounts;
  private final RandomGenerator random;

  public static ServiceAccountAdmission of(PluginContext context) {
    return new ServiceAccountAdmission(
        new ServiceAccountLookup(
            new TypedReader(context.objects()), new ServiceAccountLookup.Sleep(context.random())),
        context.random());
  }

  ServiceAccountAdmission(ServiceAccountLookup accounts, RandomGenerator random) {
    this.accounts = accounts;
    this.random = random;
  }

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    return resource.equals(Pod.TYPE.resource())
        && switch (operation) {
          case CREATE -> subresource.isEmpty();
          case UPDATE -> subresource.equals(EPHEMERAL);
          default -> false;
        };
  }

  @Override
  public Mutation mutate(AdmissionRequest request) throws SpiException {
    Pod pod = object(request, Pod.TYPE);
    if (request.operation() != Operation.CREATE || isMirrorPod(pod)) {
      return new Mutation.Unchanged();
    }
    String name = name(pod).orElse(ServiceAccountLookup.DEFAULT);
    Optional<ServiceAccount> account =
        accounts.find(new ObjectKey(request.key().namespace(), name));
    if (account.isEmpty()) {
      return AdmissionErrors.denyMutation(request, notFound(request, name));
    }
    // Later plugins and webhooks may read the field by its deprecated name.
    PodSpec spec = pod.spec().withServiceAccountName(name).withServiceAccount(name);
    if (spec.automountServiceAccountToken()
        .or(account.get()::automountServiceAccountToken)
        .orElse(true)) {
      spec = TokenVolume.addTo(spec, random);
    }
    if (spec.imagePullSecrets().isEmpty() && !account.get().imagePullSecrets().isEmpty()) {
      spec = spec.withImagePullSecrets(account.get().imagePullSecrets());
    }
    return changedIfDifferent(pod, pod.withSpec(spec));
  }

  @Override
  public Verdict validate(AdmissionRequest request) throws SpiException {
    Pod pod = object(request, Pod.TYPE);
    boolean isCreate = request.operation() == Operation.CREATE;
    Optional<String> error =
        isCreate && isMirrorPod(pod) ? mirrorPodError(pod) : podError(request, pod, isCreate);
    return error.isEmpty() ? Verdict.allowed() : AdmissionErrors.deny(request, error.get());
  }

  private Optional<String> podError(AdmissionRequest request, Pod pod, boolean isCreate)
      throws SpiException {
    String namespace = request.key().namespace();
    Optional<String> name = name(pod);
    if (name.isEmpty()) {
      return Optional.of("no service account specified for pod " + namespace + "/" + pod.name());
    }
    Optional<ServiceAccount> account = accounts.find(new ObjectKey(namespace, name.get()));
    if (account.isEmpty()) {
      return Optional.of(notFound(request, name.get()));
    }
    boolean enforced =
        account
            .get()
            .annotation(ENFORCE_ANNOTATION)
            .filter(setting -> TRUE_TEXTS.contains(setting.toLowerCase(Locale.ROOT)))
            .isPresent();
    if (!enforced) {
      return Optional.empty();
    }
    return isCreate
        ? SecretReferences.podError(pod.spec(), account.get())
        : SecretReferences.ephemeralContainersError(pod.spec(), account.get());
  }

  /// A mirror pod must not refer to API objects.
  private static Optional<String> mirrorPodError(Pod pod) {
    if (name(pod).isPresent()) {
      return Optional.of("a mirror pod may not reference service accounts");
    }
    if (SecretReferences.existIn(pod.spec())) {
      return Optional.of("a mirror pod may not reference secrets");
    }
    return TokenVolume.projectsToken(pod.spec())
        ? Optional.of("a mirror pod may not use ServiceAccountToken volume projections")
        : Optional.empty();
  }

  private static boolean isMirrorPod(Pod pod) {
    return pod.annotation(MIRROR_ANNOTATION).isPresent();
  }

  private static Optional<String> name(Pod pod) {
    return Optional.of(pod.spec().serviceAccountName()).filter(name -> !name.isEmpty());
  }

  private static String notFound(AdmissionRequest request, String name) {
    return "error looking up service account "
        + request.key().namespace()
        + "/"
        + name
        + ": serviceaccount \""
        + name
        + "\" not found";
  }
}
