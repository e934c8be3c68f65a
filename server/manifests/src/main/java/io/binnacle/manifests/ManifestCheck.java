package io.binnacle.manifests;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apimachinery.features.OptionalApis;
import io.binnacle.apimachinery.name.Suggestion;
import io.binnacle.apimachinery.schema.IllTypedException;
import io.binnacle.apimachinery.schema.NormalizedObject;
import io.binnacle.apis.KubernetesApi;
import io.binnacle.cluster.migration.ImportValidation;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.catalog.ServedResource;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// Finds the mistakes in manifests that show without a cluster. Confined to one thread.
public final class ManifestCheck {

  private final ResourceCatalog builtIn;
  private final ImportValidation validation;

  /// By the kind that they define.
  private final Map<String, ObjectValue> crds = new HashMap<>();

  private final Map<ObjectId, ManifestObject> applied = new HashMap<>();
  private final Set<ObjectId> exported = new HashSet<>();

  private final Map<String, ManifestObject> byUid = new HashMap<>();

  private ManifestCheck(KubernetesApi kubernetes) {
    this.builtIn = kubernetes.catalog();
    this.validation = new ImportValidation(kubernetes, Instant.EPOCH, new SecureRandom());
  }

  /// Returns the objects without the exported ones that this API cannot store. Those come from
  /// other versions, distributions and collectors, and are no mistakes.
  ///
  /// @param objects in the order in which they are loaded
  static List<ManifestObject> run(
      List<ManifestObject> objects, KubernetesApi kubernetes, Consumer<String> warnings)
      throws ManifestException {
    ManifestCheck check = new ManifestCheck(kubernetes);
    List<ManifestObject> loadable = new ArrayList<>();
    Map<String, List<ManifestObject>> skipped = new LinkedHashMap<>();
    for (ManifestObject object : objects) {
      Optional<String> obstacle = object.isExported() ? check.obstacleTo(object) : Optional.empty();
      if (obstacle.isPresent()) {
        skipped.computeIfAbsent(obstacle.get(), _ -> new ArrayList<>()).add(object);
      } else {
        check.check(object);
        loadable.add(object);
      }
    }
    skipped.forEach(
        (reason, all) ->
            warnings.accept(
                all.size() == 1
                    ? "%s is skipped: %s".formatted(all.getFirst(), reason)
                    : "%s and %d more are skipped: %s"
                        .formatted(all.getFirst(), all.size() - 1, reason)));
    return loadable;
  }

  private Optional<ServedResource> builtInResourceOf(ManifestObject object) {
    return builtIn.ofKind(object.type()).flatMap(found -> builtIn.findServed(found.address()));
  }

  /// The loader finds the values that do not fit their types, which only decoding shows.
  private Optional<String> obstacleTo(ManifestObject exported) {
    boolean isKnown =
        builtInResourceOf(exported)
            .map(resource -> resource.definition().isStored())
            .orElseGet(
                () -> crds.containsKey(exported.groupKind()) || mayBeCustom(exported, builtIn));
    return isKnown ? Optional.empty() : Optional.of(notServed(exported));
  }

  static String notServed(ManifestObject object) {
    return "the server stores no " + object.type().kind() + " in " + object.type().apiVersion();
  }

  private void check(ManifestObject object) throws ManifestException {
    Optional<ServedResource> resource = builtInResourceOf(object);
    if (resource.isEmpty()
        && !crds.containsKey(object.groupKind())
        && !mayBeCustom(object, builtIn)) {
      throw unknownKind(object, builtIn);
    }
    if (object.name().isEmpty() && Metadata.text(object.value(), "generateName").isEmpty()) {
      throw object.error("metadata.name", "metadata.name is required and must be a string");
    }
    ObjectValue crd = crds.get(object.groupKind());
    if (resource.isPresent()) {
      checkBuiltIn(object, resource.get());
    } else if (crd != null) {
      checkCustom(object, crd);
    } else {
      // The cluster or a plugin may have the CRD.
      needsValidation(object, /* isNamespaced= */ true);
    }
  }

  /// Whether a CRD could define the object's kind. The group of a CRD has a dot.
  public static boolean mayBeCustom(ManifestObject object, ResourceCatalog catalog) {
    String group = object.type().group();
    return group.contains(".") && !catalog.isBuiltIn(group);
  }

  public static ManifestException unknownKind(ManifestObject object, ResourceCatalog catalog) {
    GroupVersionKind type = object.type();
    Optional<String> hint = howToEnable(type, catalog);
    if (hint.isPresent()) {
      return object.error("apiVersion", hint.get());
    }
    List<GroupVersionKind> served = catalog.all().stream().map(ResourceDefinition::kind).toList();
    String problem = "there is no such kind in " + type.apiVersion();
    Optional<GroupVersionKind> moved =
        served.stream().filter(other -> other.kind().equals(type.kind())).findFirst();
    if (moved.isPresent()) {
      return object.error(
          "apiVersion", problem + "; did you mean " + moved.get().apiVersion() + "?");
    }
    List<String> kinds =
        served.stream()
            .filter(other -> other.group().equals(type.group()))
            .map(GroupVersionKind::kind)
            .toList();
    return object.error(
        "kind",
        problem
            + (kinds.isEmpty()
                ? "; is its CRD among the manifests?"
                : Suggestion.of(type.kind(), kinds)));
  }

  /// Returns a message if flags can enable the kind: in its version, or else in another one if none
  /// is enabled.
  private static Optional<String> howToEnable(GroupVersionKind type, ResourceCatalog catalog) {
    KubernetesFeatures features = catalog.features();
    ResourceCatalog all = KubernetesApi.withOptionalApis(KubernetesRelease.of(features)).catalog();
    Optional<GroupVersionResource> exact = all.ofKind(type).map(ResourceDefinition::address);
    if (exact.isPresent()) {
      return Optional.of(
          type.apiVersion()
              + " is disabled; start the server with "
              + OptionalApis.flagsToEnable(features, exact.get()));
    }
    return all.all().stream()
        .filter(other -> other.kind().group().equals(type.group()))
        .filter(other -> other.kind().kind().equals(type.kind()))
        .map(ResourceDefinition::address)
        .filter(other -> !features.servesAnyVersionOf(other))
        .findFirst()
        .map(
            other ->
                "%s has this kind in %s; change apiVersion and start the server with %s"
                    .formatted(
                        features, other.apiVersion(), OptionalApis.flagsToEnable(features, other)));
  }

  private void checkBuiltIn(ManifestObject object, ServedResource resource)
      throws ManifestException {
    if (!resource.definition().isStored()) {
      throw object.error("kind", "objects of this kind are not stored");
    }
    boolean isNamespaced = resource.definition().namespaced();
    if (object.isExported()) {
      needsValidation(object, isNamespaced);
      return;
    }
    NormalizedObject decoded;
    try {
      decoded = resource.decode(asCreated(object, isNamespaced));
    } catch (IllTypedException e) {
      throw TypeErrors.first(resource, object, e);
    }
    if (!decoded.unknownFields().isEmpty()) {
      String field = decoded.unknownFields().getFirst();
      throw object.error(field, "unknown field " + FieldError.quote(field));
    }
    if (needsValidation(object, isNamespaced)) {
      throwIfAny(object, validation.ofNewBuiltIn(resource, decoded.object()));
      if (object.isCrd()) {
        crds.put(object.definedKind(), decoded.object());
      }
    }
  }

  private void checkCustom(ManifestObject object, ObjectValue crd) throws ManifestException {
    boolean isNamespaced = !crd.hasTextAt("Cluster", "spec", "scope");
    if (needsValidation(object, isNamespaced)) {
      throwIfAny(object, validation.ofCustom(crd, asCreated(object, isNamespaced)));
    }
  }

  /// Records an object, and returns whether the rules for new objects apply to it. They do not if
  /// it was exported, or changes an object that was.
  private boolean needsValidation(ManifestObject object, boolean isNamespaced)
      throws ManifestException {
    ObjectId id = ObjectId.of(object, isNamespaced);
    if (object.isExported()) {
      ManifestObject twin = byUid.putIfAbsent(Metadata.uid(object.value()), object);
      // An Event has the same UID in both of its groups.
      if (twin != null && !ObjectId.of(twin, isNamespaced).key().equals(id.key())) {
        throw object.error(
            "metadata.uid",
            "has the UID of "
                + twin
                + " at "
                + twin.place()
                + "; remove metadata.uid from the copy");
      }
      exported.add(id);
      return false;
    }
    ManifestObject earlier = object.name().isEmpty() ? null : applied.putIfAbsent(id, object);
    if (earlier != null && !earlier.value().equals(object.value())) {
      throw object.error("", "is already defined differently at " + earlier.place());
    }
    return !exported.contains(id);
  }

  /// Returns the object with the metadata that a server sets before it validates.
  private static ObjectValue asCreated(ManifestObject object, boolean isNamespaced) {
    ObjectValue value = object.forApply();
    if (object.name().isEmpty()) {
      value = Metadata.withGeneratedName(value, new SecureRandom());
    }
    // Admission sets it, and a projected token is invalid without it.
    if (object.is("Pod")
        && value.object("spec").filter(spec -> !spec.has("serviceAccountName")).isPresent()) {
      value = value.withAt(Value.of("default"), "spec", "serviceAccountName");
    }
    return inNamespace(value, isNamespaced, object.namespace());
  }

  /// Gives an object a namespace if it needs one and has none, and removes one that it must not
  /// have.
  public static ObjectValue inNamespace(ObjectValue value, boolean isNamespaced, String namespace) {
    if (!isNamespaced) {
      return value.withoutAt("metadata", "namespace");
    }
    Value written = value.at("metadata", "namespace").orElse(NullValue.NULL);
    boolean isMissing =
        value.object("metadata").isPresent()
            && (written == NullValue.NULL || written.equals(Value.of("")));
    return isMissing ? value.withAt(Value.of(namespace), "metadata", "namespace") : value;
  }

  static void throwIfAny(ManifestObject object, List<FieldError> errors) throws ManifestException {
    if (!errors.isEmpty()) {
      throw object.error(errors.getFirst().path(), FieldError.aggregate(errors));
    }
  }
}
