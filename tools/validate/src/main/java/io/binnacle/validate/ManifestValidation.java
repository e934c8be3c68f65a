package io.binnacle.validate;

import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kinds.quota.EvaluatorRegistry;
import io.binnacle.kinds.quota.QuotaUsageLookup;
import io.binnacle.manifests.ClusterDump;
import io.binnacle.manifests.CrdReadiness;
import io.binnacle.manifests.ManifestCheck;
import io.binnacle.manifests.ManifestClient;
import io.binnacle.manifests.ManifestException;
import io.binnacle.manifests.ManifestLoader;
import io.binnacle.manifests.ManifestObject;
import io.binnacle.manifests.ManifestProblem;
import io.binnacle.manifests.ManifestProblem.Severity;
import io.binnacle.manifests.ObjectId;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.validate.ManifestObjectValidator.Accepted;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Applies manifests to a temporary server in an order that suits them, and collects all problems.
/// Confined to one thread.
public final class ManifestValidation {
  private static final Duration CRD_TIMEOUT = Duration.ofMinutes(1);

  private final Server server;
  private final Options options;
  private final ManifestClient client;
  private final ProblemCollector report;
  private final ValidationWriter writer;

  /// Those of the manifests so far, by the kind that they define.
  private final Map<String, ManifestObject> crds = new HashMap<>();

  private final Map<ObjectId, Footprint> installed = new LinkedHashMap<>();

  /// @param namespace for objects that specify none
  /// @param knowsServiceRange whether the server has the Service IP range of the user's cluster
  /// @param enforcesQuotas whether that cluster has the admission plugin ResourceQuota
  public record Options(String namespace, boolean knowsServiceRange, boolean enforcesQuotas) {}

  /// An empty server that calls no admission webhooks and runs no workload controllers.
  public interface Server {
    ManifestLoader.Target target();

    /// Returns when the admission policies that were written so far are in force. May replace the
    /// [#target].
    void enforcePolicies() throws SpiException, InterruptedException;
  }

  private ManifestValidation(Server server, Options options, UnknownCluster cluster) {
    this.server = server;
    this.options = options;
    this.client =
        new ManifestClient(
            server.target().objects(), request -> server.target().pipeline().apply(request));
    this.report = new ProblemCollector(cluster::whyInconclusive);
    this.writer = new ValidationWriter(client, crds, report);
  }

  /// @param installed what the cluster has before the input is applied
  public static List<ManifestProblem> run(
      Server server, ValidationInput installed, ValidationInput input, Options options)
      throws SpiException, InterruptedException {
    ResourceCatalog builtIn = server.target().catalog().get();
    List<ManifestObject> old = inOrder(installed, builtIn);
    List<ManifestObject> next = inOrder(input, builtIn);
    List<ManifestObject> all = Stream.concat(old.stream(), next.stream()).toList();
    ManifestValidation validation =
        new ManifestValidation(
            server, options, new UnknownCluster(all, options.knowsServiceRange()));
    input.problems().forEach(validation.report::add);
    installed.problems().forEach(validation::addProblemOfOld);
    List<ManifestProblem> ofOldDependents = validation.install(old, next);
    List<Footprint> applied = validation.apply(next);
    if (next.stream().anyMatch(ManifestValidation::changesAdmission)) {
      validation.checkOtherWorkloads(next, ofOldDependents);
    }
    if (options.enforcesQuotas()) {
      validation.checkQuotas(applied);
    }
    return validation.report.problems();
  }

  private static List<ManifestObject> inOrder(ValidationInput input, ResourceCatalog builtIn) {
    return ExportedObjects.withoutGenerated(input.objects(), builtIn).stream()
        .sorted(Comparator.comparing(Stage::of).thenComparing(object -> !object.isExported()))
        .toList();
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
        default -> DependentObjects.WORKLOADS.contains(object.groupKind()) ? WORKLOADS : OTHERS;
      };
    }

    private static boolean isFixed(ObjectValue service) {
      return service.text("spec", "clusterIP").isPresent()
          || service.objects("spec", "ports").stream().anyMatch(port -> port.has("nodePort"));
    }
  }

  /// Stores the old objects before their policies are in force, since they may be older.
  ///
  /// @return the problems that their dependents have already
  private List<ManifestProblem> install(List<ManifestObject> old, List<ManifestObject> next)
      throws SpiException, InterruptedException {
    ProblemCollector ofObjects = new ProblemCollector();
    List<Accepted> accepted =
        apply(
            old,
            validator(old, placeholders(ofObjects), ofObjects, /* isInstalled= */ true),
            ofObjects);
    ofObjects.problems().forEach(this::addProblemOfOld);
    for (ManifestObject object : old) {
      if (ClusterDump.isWebhookConfiguration(object) && !isAmong(next, object)) {
        report.add(
            object.problem(Severity.UNCHECKED, "", ManifestObjectValidator.WEBHOOKS_NOT_CALLED));
      }
    }
    if (old.stream().anyMatch(AdmissionPolicies::isPolicyOrBinding)) {
      server.enforcePolicies();
    }
    ProblemCollector ofDependents = new ProblemCollector();
    footprints(accepted, placeholders(ofDependents), ofDependents)
        .forEach(footprint -> installed.put(Footprint.idOf(footprint.source()), footprint));
    return ofDependents.problems();
  }

  private static boolean isAmong(List<ManifestObject> objects, ManifestObject object) {
    return objects.stream()
        .anyMatch(each -> each.is(object.groupKind()) && each.name().equals(object.name()));
  }

  /// The input may be the fix for an invalid object, which no cluster can have. An unreadable
  /// document may be the predecessor of any object.
  private void addProblemOfOld(ManifestProblem problem) {
    if (problem.isError()) {
      report.add(
          new ManifestProblem(
              problem.object().isEmpty() ? Severity.INCOMPLETE : Severity.UNCHECKED,
              problem.place(),
              problem.object(),
              problem.field(),
              "the old manifest is invalid, so its upgrade may not be checked: "
                  + problem.message()));
    }
  }

  private List<Footprint> apply(List<ManifestObject> objects)
      throws SpiException, InterruptedException {
    PlaceholderObjects placeholders = placeholders(report);
    ManifestObjectValidator check =
        validator(objects, placeholders, report, /* isInstalled= */ false);
    Map<Boolean, List<ManifestObject>> byNeed =
        objects.stream().collect(Collectors.partitioningBy(neededByPolicies(objects)));
    List<ManifestObject> first = byNeed.getOrDefault(true, List.of());
    List<Accepted> accepted = apply(first, check, report);
    if (!first.isEmpty()) {
      server.enforcePolicies();
      accepted.forEach(each -> check.checkAgain(each.source()));
    }
    accepted.addAll(apply(byNeed.getOrDefault(false, List.of()), check, report));
    return footprints(accepted, placeholders, report);
  }

  private List<Footprint> footprints(
      List<Accepted> objects, PlaceholderObjects placeholders, ProblemCollector problems)
      throws ApiFailure {
    ControllerRequests requests =
        new ControllerRequests(server::target, Optional.of(placeholders), problems);
    List<Footprint> footprints = new ArrayList<>();
    for (Accepted object : objects) {
      Optional<Footprint> previous =
          Optional.ofNullable(installed.get(Footprint.idOf(object.source())));
      footprints.add(
          new DependentObjects(
                  requests, client, catalog(), object.source(), object.stored(), previous)
              .check());
    }
    return footprints;
  }

  private static boolean changesAdmission(ManifestObject object) {
    return object.is("Namespace")
        || object.is("LimitRange")
        || AdmissionPolicies.isPolicyOrBinding(object);
  }

  /// Reports the old workloads that could create their Pods before the input, but no longer can. A
  /// manifest that the input omits may be one that the upgrade deletes.
  private void checkOtherWorkloads(List<ManifestObject> next, List<ManifestProblem> known)
      throws ApiFailure {
    Set<ObjectId> upgraded =
        next.stream()
            .map(
                object ->
                    object.with(
                        ManifestCheck.inNamespace(object.value(), true, options.namespace())))
            .map(Footprint::idOf)
            .collect(Collectors.toSet());
    ProblemCollector found = new ProblemCollector();
    PlaceholderObjects placeholders = placeholders(found);
    Set<ManifestProblem> seen = new HashSet<>(known);
    for (Footprint old : installed.values()) {
      ManifestObject source = old.source();
      if (DependentObjects.WORKLOADS.contains(source.groupKind())
          && !source.is("Job.batch")
          && !upgraded.contains(Footprint.idOf(source))) {
        footprints(List.of(new Accepted(source, old.stored())), placeholders, found);
        found.problems().stream()
            .filter(problem -> problem.isError() && seen.add(problem))
            .map(
                problem ->
                    source.problem(
                        source.isExported() ? Severity.ERROR : Severity.WARNING,
                        problem.field(),
                        "after the upgrade, " + problem.message()))
            .forEach(report::add);
      }
    }
  }

  private void checkQuotas(List<Footprint> applied) {
    Map<ObjectId, Footprint> quotas = new LinkedHashMap<>();
    Stream.concat(installed.values().stream(), applied.stream())
        .filter(footprint -> footprint.source().is("ResourceQuota"))
        .forEach(quota -> quotas.put(Footprint.idOf(quota.source()), quota));
    EvaluatorRegistry evaluators =
        new EvaluatorRegistry(
            catalog().features(),
            Clock.systemUTC(),
            QuotaUsageLookup.of(server.target().objects()));
    quotas.forEach(
        (id, quota) -> {
          String namespace = id.key().namespace();
          Map<ObjectId, Footprint> old = new LinkedHashMap<>(installed);
          old.keySet().removeIf(each -> !each.key().namespace().equals(namespace));
          List<Footprint> next =
              applied.stream()
                  .filter(each -> Footprint.idOf(each.source()).key().namespace().equals(namespace))
                  .toList();
          if (!next.isEmpty()) {
            new QuotaCheck(quota, evaluators, old, next, report).run();
          }
        });
  }

  private PlaceholderObjects placeholders(ProblemCollector problems) {
    return new PlaceholderObjects(client, this::catalog, problems);
  }

  private ManifestObjectValidator validator(
      List<ManifestObject> objects,
      PlaceholderObjects placeholders,
      ProblemCollector problems,
      boolean isInstalled) {
    objects.stream().filter(ManifestObject::isCrd).forEach(crd -> crds.put(crd.definedKind(), crd));
    return new ManifestObjectValidator(
        client,
        this::catalog,
        new ManifestObjectValidator.Scope(crds, options.namespace(), isInstalled),
        placeholders,
        writer,
        problems);
  }

  /// Selects the policies, their bindings and parameters, and what the parameters need.
  private static Predicate<ManifestObject> neededByPolicies(List<ManifestObject> objects) {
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
  private List<Accepted> apply(
      List<ManifestObject> sorted, ManifestObjectValidator check, ProblemCollector problems)
      throws SpiException, InterruptedException {
    List<Accepted> accepted = new ArrayList<>();
    sorted.stream()
        .filter(ManifestObject::isCrd)
        .forEach(crd -> check.apply(crd).ifPresent(accepted::add));
    for (ManifestObject crd : accepted.stream().map(Accepted::source).toList()) {
      try {
        new CrdReadiness(client, this::catalog)
            .awaitServed(
                crd, catalog().ofKind(crd.type()).orElseThrow(), Deadline.after(CRD_TIMEOUT));
      } catch (ManifestException e) {
        problems.add(e.problem());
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
