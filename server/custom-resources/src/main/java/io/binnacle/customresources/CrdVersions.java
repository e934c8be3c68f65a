package io.binnacle.customresources;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.apimachinery.lazy.Lazy;
import io.binnacle.apimachinery.name.ApiVersionOrder;
import io.binnacle.apimachinery.schema.Field;
import io.binnacle.apimachinery.schema.StructSchema;
import io.binnacle.customresources.conversion.CustomResourceConverter;
import io.binnacle.kernel.catalog.StoredCrd;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.kernel.resource.StorageTraits;
import io.binnacle.kernel.resource.SubresourceDefinition;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.structural.StructuralSchema;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The versions of one CustomResourceDefinition, with their schemas and the conversion between
/// them. Immutable and thread-safe.
final class CrdVersions {
  /// Node agents select their objects by these fields, whose few values take little memory.
  private static final List<String> INDEXABLE_FIELDS = List.of("spec.nodeName", "status.phase");

  private static final List<String> VERBS =
      List.of("create", "delete", "deletecollection", "get", "list", "patch", "update", "watch");
  private static final List<String> SUBRESOURCE_VERBS = List.of("get", "patch", "update");

  /// The time limit of a conversion, the same as upstream's. The requests to webhooks contain it.
  private static final Duration CONVERSION_TIMEOUT = Duration.ofSeconds(30);

  private static final GroupVersionKind SCALE = new GroupVersionKind("autoscaling", "v1", "Scale");

  /// A type with the fields that objects of all kinds have: `apiVersion`, `kind` and `metadata`.
  private static final StructSchema ANY_OBJECT = anyObject();

  private final KubernetesVersion kubernetesVersion;
  private final CachedCrd crd;
  private final ObjectValue spec;
  private final ObjectValue names;
  private final CustomResourceConverter converter;
  private final Map<String, Lazy<StructuralSchema>> schemas = new LinkedHashMap<>();
  private final String storageVersion;
  private final Set<String> versionsWithStatus;

  private record SchemaName(KubernetesVersion kubernetesVersion, String version) {}

  CrdVersions(
      KubernetesVersion kubernetesVersion, CachedCrd crd, CustomResourceConverter converter) {
    this.kubernetesVersion = kubernetesVersion;
    this.crd = crd;
    ObjectValue withoutSchemas = crd.withoutSchemas();
    this.spec = withoutSchemas.object("spec").orElse(ObjectValue.empty());
    this.names = withoutSchemas.object("status", "acceptedNames").orElse(ObjectValue.empty());
    this.converter = converter;
    String storage = "";
    for (ObjectValue version : all()) {
      String name = version.text("name").orElse("");
      schemas.put(name, new Lazy<>(() -> compileSchema(name)));
      storage = version.flag("storage") ? name : storage;
    }
    this.storageVersion = storage;
    this.versionsWithStatus =
        all().stream()
            .filter(version -> version.flag("served") || version.flag("storage"))
            .filter(version -> version.object("subresources", "status").isPresent())
            .map(version -> version.text("name").orElse(""))
            .collect(HashTables.toSet());
  }

  KubernetesVersion kubernetesVersion() {
    return kubernetesVersion;
  }

  private StructuralSchema compileSchema(String version) {
    return crd.deriveFromSpec(
        new SchemaName(kubernetesVersion, version),
        () ->
            StructuralSchema.of(
                kubernetesVersion,
                openApiSchema(crd.read(), version),
                spec.flag("preserveUnknownFields")));
  }

  private static ObjectValue openApiSchema(ObjectValue crd, String version) {
    return crd.objects("spec", "versions").stream()
        .filter(item -> item.text("name").orElse("").equals(version))
        .findFirst()
        .flatMap(item -> item.object("schema", "openAPIV3Schema"))
        .orElse(ObjectValue.empty());
  }

  /// These fields are the same in all Kubernetes versions.
  private static StructSchema anyObject() {
    List<Field> fields =
        KubernetesRelease.DEFAULT.schemas().get("io.k8s.api.core.v1.Namespace").fields().stream()
            .filter(field -> List.of("apiVersion", "kind", "metadata").contains(field.name()))
            .toList();
    return new StructSchema(
        "io.k8s.apimachinery.pkg.apis.meta.v1.PartialObjectMetadata",
        /* atomic= */ false,
        () -> fields);
  }

  StoredCrd crd() {
    return crd;
  }

  /// Returns the spec without schemas.
  ObjectValue spec() {
    return spec;
  }

  String group() {
    return spec.text("group").orElse("");
  }

  /// Converts objects to a group and version.
  ///
  /// @throws ApiException if a webhook fails to convert them
  List<ObjectValue> convert(List<ObjectValue> objects, String apiVersion) {
    return converter.convert(objects, apiVersion, Deadline.after(CONVERSION_TIMEOUT));
  }

  /// Returns the items of `spec.versions`, without their schemas.
  List<ObjectValue> all() {
    return spec.objects("versions");
  }

  /// Returns the items of `spec.versions` that are served.
  List<ObjectValue> served() {
    return all().stream().filter(version -> version.flag("served")).toList();
  }

  /// Returns whether a group and version is one of the CRD's.
  boolean has(String apiVersion) {
    return schemas.containsKey(nameOf(apiVersion))
        && apiVersion.equals(apiVersion(nameOf(apiVersion)));
  }

  /// Returns whether a group and version is served or stored, and has the subresource `status`.
  boolean hasStatusSubresource(String apiVersion) {
    return versionsWithStatus.contains(nameOf(apiVersion));
  }

  private static String nameOf(String apiVersion) {
    return apiVersion.substring(apiVersion.indexOf('/') + 1);
  }

  private String apiVersion(String version) {
    return group() + "/" + version;
  }

  /// Returns the group and version in which objects are stored.
  String storageApiVersion() {
    return apiVersion(storageVersion);
  }

  /// Returns the schema of a version.
  Lazy<StructuralSchema> schema(String version) {
    Lazy<StructuralSchema> schema = schemas.get(version);
    if (schema == null) {
      throw new IllegalArgumentException("no version " + version);
    }
    return schema;
  }

  /// Returns the schema of a group and version for which [#has] returns true.
  StructuralSchema schemaOf(String apiVersion) {
    return schema(nameOf(apiVersion)).get();
  }

  /// Returns names, scope and subresources of a version.
  ///
  /// @param version the item of `spec.versions`
  ResourceDefinition resourceDefinition(ObjectValue version) {
    String name = version.text("name").orElse("");
    String plural = names.text("plural").orElse("");
    GroupVersionKind kind = new GroupVersionKind(group(), name, names.text("kind").orElse(""));
    List<SubresourceDefinition> subresources = new ArrayList<>();
    if (version.object("subresources", "status").isPresent()) {
      subresources.add(subresource("status", kind, kind));
    }
    if (version.object("subresources", "scale").isPresent()) {
      subresources.add(subresource("scale", SCALE, kind));
    }
    return new ResourceDefinition(
        new GroupVersionResource(group(), name, plural),
        kind,
        new GroupVersionKind(group(), name, names.text("listKind").orElse("")),
        names.text("singular").orElse(""),
        spec.text("scope").orElse("").equals("Namespaced"),
        VERBS,
        names.texts("shortNames"),
        names.texts("categories"),
        subresources,
        ANY_OBJECT,
        group() + "/" + plural,
        StorageTraits.selectedBy(INDEXABLE_FIELDS.stream().filter(this::isSelectable).toList()));
  }

  /// Whether a field selector can name a field in any version.
  private boolean isSelectable(String field) {
    return all().stream()
        .flatMap(version -> version.objects("selectableFields").stream())
        .anyMatch(selectable -> selectable.hasTextAt("." + field, "jsonPath"));
  }

  /// @param type the kind that requests and responses have
  /// @param parent the kind of the resource
  private static SubresourceDefinition subresource(
      String name, GroupVersionKind type, GroupVersionKind parent) {
    return new SubresourceDefinition(name, type, !type.equals(parent), SUBRESOURCE_VERBS);
  }

  /// Returns the warning for requests to a version; empty if it is not deprecated.
  Optional<String> deprecationWarning(ObjectValue version) {
    if (!version.flag("deprecated")) {
      return Optional.empty();
    }
    Optional<String> declared = version.text("deprecationWarning");
    if (declared.isPresent()) {
      return declared;
    }
    String name = version.text("name").orElse("");
    String kind = names.text("kind").orElse("");
    String newer =
        served().stream()
            .filter(other -> !other.flag("deprecated"))
            .map(other -> other.text("name").orElse(""))
            .filter(other -> ApiVersionOrder.NEWEST_LAST.compare(name, other) < 0)
            .max(ApiVersionOrder.NEWEST_LAST)
            .map(other -> "; use " + apiVersion(other) + " " + kind)
            .orElse("");
    return Optional.of(apiVersion(name) + " " + kind + " is deprecated" + newer);
  }
}
