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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// Applies one object after another to a temporary server, and reports their problems. Confined to
/// one thread.
final class ManifestObjectValidator {
  static final String WEBHOOKS_NOT_CALLED =
      "its webhooks are not called; they may change or reject objects";

  private final ManifestClient client;
  private final Supplier<ResourceCatalog> catalog;
  private final Scope scope;
  private final ProblemCollector report;
  private final PlaceholderObjects placeholders;
  private final ValidationWriter writer;

  private final Map<ObjectId, ManifestObject> seen = new HashMap<>();

  /// @param crds those of the manifests, by the kind that they define
  /// @param namespace for objects that specify none
  /// @param isInstalled whether the objects only set up the cluster for an upgrade
  record Scope(Map<String, ManifestObject> crds, String namespace, boolean isInstalled) {}

  /// @param source as it was sent, but with the metadata of an export
  record Accepted(ManifestObject source, ObjectValue stored) {}

  ManifestObjectValidator(
      ManifestClient client,
      Supplier<ResourceCatalog> catalog,
      Scope scope,
      PlaceholderObjects placeholders,
      ValidationWriter writer,
      ProblemCollector report) {
    this.client = client;
    this.catalog = catalog;
    this.scope = scope;
    this.report = report;
    this.placeholders = placeholders;
    this.writer = writer;
  }

  Optional<Accepted> apply(ManifestObject written) {
    Optional<ServedResource> resource =
        catalog
            .get()
            .ofKind(written.type())
            .flatMap(found -> catalog.get().findServed(found.address()));
    if (resource.isEmpty()) {
      // Another version of Kubernetes, or a CRD that was not exported, may have such a kind.
      if (!isExportedCluster(written)) {
        report.add(unknownKind(written));
      }
      return Optional.empty();
    }
    ResourceDefinition definition = resource.get().definition();
    if (!definition.isStored()) {
      report.add(written.problem(Severity.ERROR, "kind", "objects of this kind are not stored"));
      return Optional.empty();
    }
    ObjectValue value =
        written.isExported() && !scope.isInstalled()
            ? ExportedObjects.asManifest(written)
            : written.value();
    ManifestObject object =
        written.with(ManifestCheck.inNamespace(value, definition.namespaced(), scope.namespace()));
    if (isDuplicate(object, definition)) {
      return Optional.empty();
    }
    notChecked(object)
        .ifPresent(reason -> report.add(object.problem(Severity.UNCHECKED, "", reason)));
    return decode(object, resource.get()).flatMap(decoded -> send(decoded, definition.address()));
  }

  private boolean isExportedCluster(ManifestObject object) {
    return scope.isInstalled() && object.isExported();
  }

  /// Checks an object that was applied before the policies were in force.
  void checkAgain(ManifestObject object) {
    Subject subject = Subject.of(object);
    try {
      client.dryRunCreate(
          catalog.get().ofKind(object.type()).orElseThrow().address(), object.forApply());
    } catch (ApiFailure e) {
      report.addRejection(subject, e);
    }
    client.takeWarnings().forEach(warning -> report.addWarning(subject, warning));
  }

  private ManifestProblem unknownKind(ManifestObject object) {
    boolean hasOtherVersion =
        catalog.get().all().stream().anyMatch(served -> object.is(served.kind().qualifiedKind()));
    boolean hasCrd = scope.crds().containsKey(object.groupKind());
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
        Severity.INCOMPLETE,
        "kind",
        hasCrd
            ? "its CRD is not served"
            : "the input has no CRD for "
                + object.groupKind()
                + "; add the CRD to check this object");
  }

  private static Optional<String> notChecked(ManifestObject object) {
    if (ClusterDump.isWebhookConfiguration(object)) {
      return Optional.of(WEBHOOKS_NOT_CALLED);
    }
    if (ClusterDump.isAggregatedApi(object)) {
      return Optional.of("its API server is not called");
    }
    return object.hasConversionWebhook()
        ? Optional.of(
            "its conversion webhook is not called, so upgrades are checked only in the storage version")
        : Optional.empty();
  }

  private boolean isDuplicate(ManifestObject object, ResourceDefinition resource) {
    if (object.name().isEmpty() || DeployTools.isHook(object) || isExportedCluster(object)) {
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
      for (String field : isExportedCluster(object) ? List.<String>of() : decoded.unknownFields()) {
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

  private Optional<Accepted> send(ManifestObject object, GroupVersionResource resource) {
    if (object.name().isEmpty() && Metadata.text(object.value(), "generateName").isEmpty()) {
      report.add(
          object.problem(Severity.ERROR, "metadata.name", "name or generateName is required"));
      return Optional.empty();
    }
    Subject subject = Subject.of(object);
    AdmissionWarnings ofPlugins = new AdmissionWarnings();
    Optional<ObjectValue> stored = Optional.empty();
    try {
      ManifestObject sent = object.with(placeholders.createFor(subject, object));
      stored =
          scope.isInstalled()
              ? writer.install(sent, resource)
              : Optional.of(write(sent, resource, ofPlugins));
    } catch (ApiFailure e) {
      report.addRejection(subject, e);
    }
    // Its Pods get the same warning, or an error instead.
    boolean hasPods = stored.isPresent() && DependentObjects.WORKLOADS.contains(object.groupKind());
    client.takeWarnings().stream()
        .filter(warning -> !hasPods || !isOfPodSecurity(warning, ofPlugins))
        .forEach(warning -> report.addWarning(subject, warning));
    return stored.map(value -> new Accepted(object, value));
  }

  /// Also reports what only one of the two kinds of `apply` rejects.
  private ObjectValue write(
      ManifestObject object, GroupVersionResource resource, AdmissionWarnings ofPlugins)
      throws ApiFailure {
    Optional<String> notApplicable =
        object.name().isEmpty()
            ? Optional.empty()
            : client.whyNotApplicable(resource, object.value());
    ObjectValue stored = ofPlugins.during(() -> writer.write(object, resource));
    notApplicable
        .map(reason -> reason.replaceAll("\\s*\n\\s*", " "))
        .map("server-side apply, which Helm 4 and Flux use, rejects it: "::concat)
        .ifPresent(message -> report.add(object.problem(Severity.ERROR, "", message)));
    if (DeployTools.isTooLargeForClientSideApply(object)) {
      report.add(
          object.problem(
              Severity.WARNING,
              "",
              "is too large for the annotation of client-side apply; use \"kubectl apply --server-side\""));
    }
    return stored;
  }

  /// @param header a warning of the response, which may be truncated
  private static boolean isOfPodSecurity(String header, AdmissionWarnings ofPlugins) {
    return ofPlugins.all().stream()
        .anyMatch(
            warning ->
                warning.plugin().equals("pod-security") && warning.text().startsWith(header));
  }
}
