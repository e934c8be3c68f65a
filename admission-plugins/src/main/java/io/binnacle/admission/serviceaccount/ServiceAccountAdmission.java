package io.binnacle.admission.serviceaccount;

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
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/// The admission plugin ServiceAccount: sets the service account of new pods to `default` if they
/// name none, checks that it exists, and adds its image pull secrets and the volume with its token.
/// Thread-safe.
public final class ServiceAccountAdmission implements MutatingAdmission, ValidatingAdmission {
  private static final GroupVersionResource PODS = GroupVersionResource.core("pods");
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
            context.objects(), new ServiceAccountLookup.Sleep(context.random())),
        context.random());
  }

  ServiceAccountAdmission(ServiceAccountLookup accounts, RandomGenerator random) {
    this.accounts = accounts;
    this.random = random;
  }

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    return resource.equals(PODS)
        && switch (operation) {
          case CREATE -> subresource.isEmpty();
          case UPDATE -> subresource.equals(EPHEMERAL);
          default -> false;
        };
  }

  @Override
  public boolean sideEffects() {
    return false;
  }

  @Override
  public Mutation mutate(AdmissionRequest request) throws SpiException {
    ObjectValue pod = request.object().orElse(ObjectValue.empty());
    if (request.operation() != Operation.CREATE || isMirrorPod(pod)) {
      return new Mutation.Unchanged();
    }
    String name = name(pod).orElse(ServiceAccountLookup.DEFAULT);
    Optional<ObjectValue> account = accounts.find(new ObjectKey(request.key().namespace(), name));
    if (account.isEmpty()) {
      return new Mutation.Denied(AdmissionErrors.forbidden(request, notFound(request, name)));
    }
    // Later plugins and webhooks may read the field by its deprecated name.
    ObjectValue changed =
        pod.withAt(Value.of(name), "spec", "serviceAccountName")
            .withAt(Value.of(name), "spec", "serviceAccount");
    if (mountsToken(account.get(), pod)) {
      changed = TokenVolume.addTo(changed, random);
    }
    List<Value> pullSecrets = account.get().items("imagePullSecrets");
    if (pod.items("spec", "imagePullSecrets").isEmpty() && !pullSecrets.isEmpty()) {
      changed = changed.withAt(new ListValue(pullSecrets), "spec", "imagePullSecrets");
    }
    return changed.equals(pod)
        ? new Mutation.Unchanged()
        : new Mutation.Changed(changed, List.of());
  }

  @Override
  public Verdict validate(AdmissionRequest request) throws SpiException {
    ObjectValue pod = request.object().orElse(ObjectValue.empty());
    boolean isCreate = request.operation() == Operation.CREATE;
    Optional<String> error =
        isCreate && isMirrorPod(pod) ? mirrorPodError(pod) : podError(request, pod, isCreate);
    return error.isEmpty()
        ? Verdict.allowed()
        : new Verdict.Denied(AdmissionErrors.forbidden(request, error.get()));
  }

  private Optional<String> podError(AdmissionRequest request, ObjectValue pod, boolean isCreate)
      throws SpiException {
    String namespace = request.key().namespace();
    Optional<String> name = name(pod);
    if (name.isEmpty()) {
      String podName = pod.text("metadata", "name").orElse("");
      return Optional.of("no service account specified for pod " + namespace + "/" + podName);
    }
    Optional<ObjectValue> account = accounts.find(new ObjectKey(namespace, name.get()));
    if (account.isEmpty()) {
      return Optional.of(notFound(request, name.get()));
    }
    boolean enforced =
        account
            .get()
            .text("metadata", "annotations", ENFORCE_ANNOTATION)
            .filter(setting -> TRUE_TEXTS.contains(setting.toLowerCase(Locale.ROOT)))
            .isPresent();
    if (!enforced) {
      return Optional.empty();
    }
    return isCreate
        ? SecretReferences.podError(pod, account.get())
        : SecretReferences.ephemeralContainersError(pod, account.get());
  }

  /// A mirror pod must not refer to API objects.
  private static Optional<String> mirrorPodError(ObjectValue pod) {
    if (name(pod).isPresent()) {
      return Optional.of("a mirror pod may not reference service accounts");
    }
    if (SecretReferences.existIn(pod)) {
      return Optional.of("a mirror pod may not reference secrets");
    }
    return TokenVolume.projectsToken(pod)
        ? Optional.of("a mirror pod may not use ServiceAccountToken volume projections")
        : Optional.empty();
  }

  private static boolean isMirrorPod(ObjectValue pod) {
    return pod.at("metadata", "annotations", MIRROR_ANNOTATION).isPresent();
  }

  private static Optional<String> name(ObjectValue pod) {
    return pod.text("spec", "serviceAccountName").filter(name -> !name.isEmpty());
  }

  /// The pod's setting takes precedence over the service account's.
  private static boolean mountsToken(ObjectValue account, ObjectValue pod) {
    String field = "automountServiceAccountToken";
    return pod.at("spec", field).isPresent()
        ? pod.flag("spec", field)
        : account.at(field).isEmpty() || account.flag(field);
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
