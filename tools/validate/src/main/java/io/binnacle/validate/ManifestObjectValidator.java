package io.binnacle.validate;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.schema.IllTypedException;
import io.binnacle.apimachinery.schema.NormalizedObject;
import io.binnacle.kernel.admission.AdmissionWarnings;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.catalog.ServedResource;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.manifests.ClusterDump;
import io.binnacle.manifests.ManifestCheck;
import io.binnacle.manifests.ManifestClient;
import io.binnacle.manifests.ManifestObject;
import io.binnacle.manifests.ManifestProblem;
import io.binnacle.manifests.ManifestProblem.Severity;
import io.binnacle.manifests.ObjectId;
import io.binnacle.manifests.TypeErrors;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.validate.ProblemCollector.Subject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// Applies one object after another to a temporary server, and reports their problems. Confined to
/// one thread.
final class ManifestObjectValidator {
  private final ManifestClient client;
  private final Supplier<ResourceCatalog> catalog;
  private final Scope scope;
  private final ProblemCollector report;
  private final PlaceholderObjects placeholders;
  private final ValidationWriter writer;

  /// By the kind that they define.
  private final Map<String, ManifestObject> crds = new HashMap<>();

  private final Map<ObjectId, ManifestObject> seen = new HashMap<>();

  /// @param manifests all that the cluster has in the end, the newer ones last
  /// @param namespace for objects that specify none
  /// @param isInstalled whether the objects only set up the cluster for an upgrade
  record Scope(List<ManifestObject> manifests, String namespace, boolean isInstalled) {}

  ManifestObjectValidator(
      ManifestClient client,
      Supplier<ResourceCatalog> catalog,
      Scope scope,
      ProblemCollector report) {
    this.client = client;
    this.catalog = catalog;
    this.scope = scope;
    this.report = report;
    this.placeholders = new PlaceholderObjects(client, catalog, report);
    scope.manifests().stream()
        .filter(ManifestObject::isCrd)
        .forEach(crd -> crds.put(crd.definedKind(), crd));
    this.writer = new ValidationWriter(client, crds, scope.isInstalled());
  }

  /// Returns the object as it was sent, if the server has accepted it.
  Optional<ManifestObject> apply(ManifestObject written) {
    Optional<ServedResource> resource =
        catalog
            .get()
            .ofKind(written.type())
            .flatMap(found -> catalog.get().findServed(found.address()));
    if (resource.isEmpty()) {
      report.add(unknownKind(written));
      return Optional.empty();
    }
    ResourceDefinition definition = resource.get().definition();
    if (!definition.isStored()) {
      report.add(written.problem(Severity.ERROR, "kind", "objects of this kind are not stored"));
      return Optional.empty();
    }
    ObjectValue value =
        scope.isInstalled() && written.isExported() ? written.value() : written.forApply();
    ManifestObject object =
        written.with(ManifestCheck.inNamespace(value, definition.namespaced(), scope.namespace()));
    if (isDuplicate(object, definition)) {
      return Optional.empty();
    }
    notChecked(object)
        .ifPresent(reason -> report.add(object.problem(Severity.UNCHECKED, "", reason)));
    return decode(object, resource.get()).filter(decoded -> send(decoded, definition.address()));
  }

  /// Checks an object that was applied before the policies were in force.
  void checkAgain(ManifestObject object) {
    if (scope.isInstalled()) {
      return;
    }
    dryRun(Subject.of(object), object)
        .forEach(warning -> report.addWarning(Subject.of(object), warning));
  }

  private ManifestProblem unknownKind(ManifestObject object) {
    boolean hasOtherVersion =
        catalog.get().all().stream().anyMatch(served -> object.is(served.kind().qualifiedKind()));
    boolean hasCrd = crds.containsKey(object.groupKind());
    if (hasOtherVersion || (!hasCrd && !ManifestCheck.mayBeCustom(object, catalog.get()))) {
      return ManifestCheck.unknownKind(object, catalog.get()).problem();
    }
    Optional<GroupVersionKind> meant =
        hasCrd ? Optional.empty() : MisspelledTypes.meantBy(object.type(), catalog.get());
    if (meant.isPresent()) {
      boolean isKindWrong = !meant.get().kind().equals(object.type().kind());
      return object.problem(
          Severity.ERROR,
          isKindWrong ? "kind" : "apiVersion",
          "there is no such kind in %s; did you mean %s? If not, add its CRD with --from"
              .formatted(
                  object.type().apiVersion(),
                  isKindWrong ? meant.get().kind() : meant.get().apiVersion()));
    }
    return object.problem(
        Severity.UNCHECKED,
        "kind",
        hasCrd
            ? "its CRD is not served"
            : "the input has no CRD for "
                + object.groupKind()
                + "; add the CRD to check this object");
  }

  private static Optional<String> notChecked(ManifestObject object) {
    if (ClusterDump.isWebhookConfiguration(object)) {
      return Optional.of("its webhooks are not called; they may change or reject objects");
    }
    if (ClusterDump.isAggregatedApi(object)) {
      return Optional.of("its API server is not called");
    }
    if (object.hasConversionWebhook()) {
      return Optional.of(
          "its conversion webhook is not called, so upgrades are checked only in the storage"
              + " version");
    }
    return object.is("ResourceQuota")
        ? Optional.of("objects are not counted against this quota")
        : Optional.empty();
  }

  private boolean isDuplicate(ManifestObject object, ResourceDefinition resource) {
    if (object.name().isEmpty() || object.isHelmHook()) {
      return false;
    }
    ManifestObject first = seen.putIfAbsent(ObjectId.of(object, resource.namespaced()), object);
    if (first != null) {
      report.add(
          first.value().equals(object.value())
              ? object.problem(Severity.WARNING, "", "is already defined at " + first.place())
              : object.problem(
                  Severity.ERROR, "", "is already defined differently at " + first.place()));
    }
    return first != null;
  }

  /// Returns the object without the mistakes at which the server would stop; empty if what remains
  /// would cause false errors.
  private Optional<ManifestObject> decode(ManifestObject object, ServedResource resource) {
    try {
      NormalizedObject decoded = resource.decode(object.value());
      for (String field : decoded.unknownFields()) {
        report.add(
            object.problem(Severity.ERROR, field, "unknown field " + FieldError.quote(field)));
      }
      return Optional.of(
          decoded.unknownFields().isEmpty() ? object : object.with(decoded.object()));
    } catch (IllTypedException e) {
      TypeErrors.Result found = TypeErrors.find(resource, object);
      if (found.repaired().equals(object.value())) {
        report.add(object.problem(Severity.ERROR, "", String.valueOf(e.getMessage())));
        return Optional.empty();
      }
      found.errors().forEach(report::add);
      return decode(object.with(found.repaired()), resource).filter(_ -> found.lacksOnlyQuotes());
    }
  }

  private boolean send(ManifestObject object, GroupVersionResource resource) {
    if (object.name().isEmpty() && Metadata.text(object.value(), "generateName").isEmpty()) {
      report.add(
          object.problem(Severity.ERROR, "metadata.name", "name or generateName is required"));
      return false;
    }
    Subject subject = Subject.of(object);
    AdmissionWarnings ofPlugins = new AdmissionWarnings();
    Optional<ObjectValue> accepted = Optional.empty();
    try {
      placeholders.createFor(subject, object);
      accepted = Optional.of(ofPlugins.during(() -> writer.write(object, resource)));
    } catch (ApiFailure e) {
      report.addRejection(subject, e);
    }
    List<String> warnings = client.takeWarnings();
    if (accepted.isPresent() && !scope.isInstalled() && !object.name().isEmpty()) {
      checkServerSideApply(object, resource);
    }
    if (accepted.isPresent() && !scope.isInstalled() && WorkloadPod.isWorkload(object)) {
      checkPods(object, WorkloadPod.of(object.with(accepted.get())));
      // The Pod has had the same warning, or an error instead.
      warnings = warnings.stream().filter(warning -> !isOfPodSecurity(warning, ofPlugins)).toList();
    }
    warnings.forEach(warning -> report.addWarning(subject, warning));
    return accepted.isPresent();
  }

  private void checkServerSideApply(ManifestObject object, GroupVersionResource resource) {
    client
        .whyNotApplicable(resource, object.value())
        .map(reason -> reason.replaceAll("\\s*\n\\s*", " "))
        .map("server-side apply, which Helm 4 and Flux use, rejects it: "::concat)
        .ifPresent(message -> report.add(object.problem(Severity.ERROR, "", message)));
  }

  private void checkPods(ManifestObject workload, WorkloadPod pod) {
    Subject subject = new Subject(workload, pod.template());
    AdmissionWarnings ofPlugins = new AdmissionWarnings();
    // The warnings of the kind itself repeat those about the template.
    ofPlugins.during(() -> dryRun(subject, workload.with(pod.pod())));
    ofPlugins.all().stream()
        .map(AdmissionWarnings.Warning::text)
        .distinct()
        .forEach(warning -> report.addWarning(subject, warning));
  }

  /// @param header a warning of the response, which may be truncated
  private static boolean isOfPodSecurity(String header, AdmissionWarnings ofPlugins) {
    return ofPlugins.all().stream()
        .anyMatch(
            warning ->
                warning.plugin().equals("pod-security") && warning.text().startsWith(header));
  }

  /// Reports why an object cannot be created, and returns the server's warnings.
  private List<String> dryRun(Subject subject, ManifestObject object) {
    try {
      placeholders.createFor(subject, object);
      client.dryRunCreate(
          catalog.get().ofKind(object.type()).orElseThrow().address(), object.value());
    } catch (ApiFailure e) {
      report.addRejection(subject, e);
    }
    return client.takeWarnings();
  }
}
