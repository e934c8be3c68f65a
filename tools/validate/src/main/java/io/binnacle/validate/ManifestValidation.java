package io.binnacle.validate;

import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.manifests.CrdReadiness;
import io.binnacle.manifests.ManifestClient;
import io.binnacle.manifests.ManifestException;
import io.binnacle.manifests.ManifestLoader;
import io.binnacle.manifests.ManifestObject;
import io.binnacle.manifests.ManifestProblem;
import io.binnacle.manifests.ManifestProblem.Severity;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Applies manifests to a temporary server in an order that suits them, and collects all problems.
/// Confined to one thread.
public final class ManifestValidation {
  private static final Duration CRD_TIMEOUT = Duration.ofMinutes(1);

  private final Server server;
  private final List<ManifestObject> objects;
  private final ProblemCollector report = new ProblemCollector();
  private final ManifestClient client;
  private final ManifestObjectValidator check;

  /// An empty server that calls no admission webhooks and runs no workload controllers.
  public interface Server {
    ManifestLoader.Target target();

    /// Returns when the admission policies that were written so far are in force. May replace the
    /// [#target].
    void enforcePolicies() throws SpiException, InterruptedException;
  }

  private ManifestValidation(
      Server server, List<ManifestObject> objects, ManifestObjectValidator.Scope scope) {
    this.server = server;
    this.objects = objects.stream().sorted(Comparator.comparing(Stage::of)).toList();
    this.client =
        new ManifestClient(
            server.target().objects(), request -> server.target().pipeline().apply(request));
    this.check = new ManifestObjectValidator(client, this::catalog, scope, report);
  }

  /// @param installed what the cluster has before the input is applied
  /// @param namespace for objects that specify none
  public static List<ManifestProblem> run(
      Server server, ValidationInput installed, ValidationInput input, String namespace)
      throws SpiException, InterruptedException {
    List<ManifestProblem> problems = new ArrayList<>(input.problems());
    List<ManifestProblem> earlier = new ArrayList<>(installed.problems());
    List<ManifestObject> all =
        Stream.concat(installed.objects().stream(), input.objects().stream()).toList();
    earlier.addAll(
        new ManifestValidation(
                server,
                installed.objects(),
                new ManifestObjectValidator.Scope(
                    installed.objects(), namespace, /* isInstalled= */ true))
            .applyAll());
    problems.addAll(
        new ManifestValidation(
                server,
                input.objects(),
                new ManifestObjectValidator.Scope(all, namespace, /* isInstalled= */ false))
            .applyAll());
    // The input may be the fix for these.
    earlier.stream()
        .filter(ManifestProblem::isError)
        .map(
            error ->
                new ManifestProblem(
                    Severity.UNCHECKED,
                    error.place(),
                    error.object(),
                    error.field(),
                    "the old manifest is invalid, so its upgrade may not be checked: "
                        + error.message()))
        .forEach(problems::add);
    return problems;
  }

  private enum Stage {
    CRDS,
    NAMESPACES,
    /// Admission reads these when it checks other objects.
    SETTINGS,
    /// Other Services could be given their ports or addresses by chance.
    FIXED_SERVICES,
    OTHERS,
    WORKLOADS,
    /// These must not take effect among their own parameters.
    POLICIES;

    static Stage of(ManifestObject object) {
      if (AdmissionPolicies.isPolicyOrBinding(object)) {
        return POLICIES;
      }
      return switch (object.groupKind()) {
        case "CustomResourceDefinition.apiextensions.k8s.io" -> CRDS;
        case "Namespace" -> NAMESPACES;
        case "LimitRange",
            "ServiceCIDR.networking.k8s.io",
            "IngressClass.networking.k8s.io",
            "StorageClass.storage.k8s.io" ->
            SETTINGS;
        case "Service" -> isFixed(object.value()) ? FIXED_SERVICES : OTHERS;
        case "Pod" -> WORKLOADS;
        default -> WorkloadPod.isWorkload(object) ? WORKLOADS : OTHERS;
      };
    }

    private static boolean isFixed(ObjectValue service) {
      return service.text("spec", "clusterIP").isPresent()
          || service.objects("spec", "ports").stream().anyMatch(port -> port.has("nodePort"));
    }
  }

  private List<ManifestProblem> applyAll() throws SpiException, InterruptedException {
    Map<Boolean, List<ManifestObject>> byNeed =
        objects.stream().collect(Collectors.partitioningBy(neededByPolicies()));
    List<ManifestObject> first = byNeed.getOrDefault(true, List.of());
    if (!first.isEmpty()) {
      List<ManifestObject> accepted = apply(first);
      server.enforcePolicies();
      accepted.forEach(check::checkAgain);
    }
    apply(byNeed.getOrDefault(false, List.of()));
    return report.problems();
  }

  /// Selects the policies, their bindings and parameters, and what the parameters need.
  private Predicate<ManifestObject> neededByPolicies() {
    Set<String> parameterKinds =
        objects.stream()
            .filter(AdmissionPolicies::isPolicyOrBinding)
            .flatMap(
                policy -> policy.value().object("spec", "paramKind").stream().map(policy::with))
            .map(ManifestObject::groupKind)
            .collect(Collectors.toSet());
    return object ->
        AdmissionPolicies.isPolicyOrBinding(object)
            || parameterKinds.contains(object.groupKind())
            || (object.isCrd() && parameterKinds.contains(object.definedKind()))
            || (object.is("Namespace") && !parameterKinds.isEmpty());
  }

  /// Returns the objects that the server has accepted.
  private List<ManifestObject> apply(List<ManifestObject> sorted)
      throws SpiException, InterruptedException {
    List<ManifestObject> accepted = new ArrayList<>();
    sorted.stream()
        .filter(ManifestObject::isCrd)
        .forEach(crd -> check.apply(crd).ifPresent(accepted::add));
    for (ManifestObject crd : accepted) {
      try {
        new CrdReadiness(client, this::catalog)
            .awaitServed(
                crd, catalog().ofKind(crd.type()).orElseThrow(), Deadline.after(CRD_TIMEOUT));
      } catch (ManifestException e) {
        report.add(e.problem());
      }
    }
    sorted.stream()
        .filter(object -> !object.isCrd())
        .forEach(object -> check.apply(object).ifPresent(accepted::add));
    return accepted;
  }

  private ResourceCatalog catalog() {
    return server.target().catalog().get();
  }
}
