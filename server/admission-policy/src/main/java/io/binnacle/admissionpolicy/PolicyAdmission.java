package io.binnacle.admissionpolicy;

import io.binnacle.kernel.admission.KernelAdmissionContext;
import io.binnacle.kinds.admission.ReviewResources;
import io.binnacle.spi.Checkable;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.Lifecycle;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionContext;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.authorization.Authorizer;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.Status;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The common part of the two admission plugins that evaluate policies. Thread-safe.
///
/// @param <E> the type of the policies' compiled expressions
abstract sealed class PolicyAdmission<E> implements Lifecycle, Checkable
    permits ValidatingPolicies, MutatingPolicies {
  /// How long a request waits for the policies after the start of the server.
  private static final Duration START_TIMEOUT = Duration.ofSeconds(10);

  /// The resources that no policy of the API can match, so that a policy can always be changed.
  private static final Set<String> POLICY_RESOURCES =
      Set.of(
          "validatingadmissionpolicies",
          "validatingadmissionpolicybindings",
          "mutatingadmissionpolicies",
          "mutatingadmissionpolicybindings");

  private final Optional<Path> manifests;
  private final PluginContext context;
  private final PolicySource<E> policies;

  PolicyAdmission(PolicySettings settings, PluginContext context, PolicySource<E> policies) {
    this.manifests = settings.staticManifestsDir();
    this.context = context;
    this.policies = policies;
  }

  @Override
  public void check() throws SpiException {
    watchManifests();
  }

  @Override
  public void start() throws SpiException {
    watchManifests();
    policies.start(context.objects());
  }

  private void watchManifests() throws SpiException {
    if (manifests.isPresent()) {
      context.watchAdmissionManifests(manifests.get(), policies.kinds(), policies::replaceStatic);
    }
  }

  @Override
  public void close() {
    policies.close();
  }

  boolean isSubjectToPolicies(GroupVersionResource resource) {
    return !ReviewResources.contains(resource.group(), resource.resource())
        && (manifests.isPresent() || !isPolicyResource(resource));
  }

  private static boolean isPolicyResource(GroupVersionResource resource) {
    return resource.group().equals(PolicySource.GROUP)
        && POLICY_RESOURCES.contains(resource.resource());
  }

  static PolicyRequest request(AdmissionRequest request, AdmissionContext context)
      throws SpiException {
    if (context instanceof KernelAdmissionContext kernelContext) {
      return new PolicyRequest(request, kernelContext);
    }
    throw new SpiException(
        ErrorKind.INTERNAL, "FOREIGN_CONTEXT", "admission policies need the kernel's own context");
  }

  /// Waits until the policies are loaded. Returns the refusal of the request if that takes too
  /// long; empty if they are loaded.
  Optional<Status> refusalIfNotReady(PolicyRequest request) {
    try {
      return policies.awaitPolicies(START_TIMEOUT)
          ? Optional.empty()
          : Optional.of(request.forbidden("not yet ready to handle request"));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.of(request.forbidden("not yet ready to handle request"));
    }
  }

  /// Returns the policies that apply to a request.
  List<SelectedPolicy<E>> select(PolicyRequest request) throws SpiException {
    return isPolicyResource(request.request().resource())
        ? selectStatic(request)
        : SelectedPolicy.select(policies.index(), request, context.objects());
  }

  /// Returns the policies from files that apply to a request.
  List<SelectedPolicy<E>> selectStatic(PolicyRequest request) throws SpiException {
    return SelectedPolicy.select(policies.staticIndex(), request, context.objects());
  }

  Authorizer cachingAuthorizer() {
    return new CachingAuthorizer(context.authorizer());
  }
}
