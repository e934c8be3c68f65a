package io.binnacle.manifests;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.schema.IllTypedException;
import io.binnacle.apimachinery.schema.NormalizedObject;
import io.binnacle.apis.admissionregistration.StaticNames;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.catalog.ServedResource;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Validates the webhook configurations, admission policies and bindings of one directory. They
/// must be valid for the API, and must not refer to objects in it. Confined to one thread.
final class AdmissionManifests {
  private static final String API_VERSION = "admissionregistration.k8s.io/v1";
  private static final String BINDING = "Binding";

  private final ResourceCatalog catalog;
  private final List<String> kinds;
  private final Map<Id, ManifestObject> seen = new LinkedHashMap<>();

  private record Id(String kind, String name) {}

  private AdmissionManifests(ResourceCatalog catalog, List<String> kinds) {
    this.catalog = catalog;
    this.kinds = kinds;
  }

  /// Returns the objects with their defaults, sorted by name.
  ///
  /// @param kinds the kinds that the objects may have
  static List<ObjectValue> validate(
      List<ManifestObject> objects, List<String> kinds, ResourceCatalog catalog)
      throws ManifestException {
    AdmissionManifests manifests = new AdmissionManifests(catalog, kinds);
    List<ObjectValue> valid = new ArrayList<>();
    for (ManifestObject object : objects) {
      valid.add(manifests.validate(object));
    }
    manifests.requirePolicies();
    valid.sort(Comparator.comparing(object -> object.text("metadata", "name").orElse("")));
    return List.copyOf(valid);
  }

  private ObjectValue validate(ManifestObject object) throws ManifestException {
    ServedResource resource = resourceOf(object);
    ObjectValue complete = resource.normalize(resource.withDefaults(decode(object, resource)));
    requireStaticName(object);
    refuseReferences(object, complete);
    List<FieldError> errors =
        new ArrayList<>(resource.validateCreate(complete, complete, List.of()));
    errors.remove(StaticNames.error(object.name()));
    ManifestCheck.throwIfAny(object, errors);
    return complete;
  }

  private ServedResource resourceOf(ManifestObject object) throws ManifestException {
    if (!kinds.contains(object.type().kind())) {
      throw object.error("kind", "this directory can have only " + String.join(" and ", kinds));
    }
    if (!object.type().apiVersion().equals(API_VERSION)) {
      throw object.error("apiVersion", "apiVersion must be " + API_VERSION);
    }
    return catalog
        .ofKind(object.type())
        .flatMap(found -> catalog.findServed(found.address()))
        .orElseThrow();
  }

  private static ObjectValue decode(ManifestObject object, ServedResource resource)
      throws ManifestException {
    NormalizedObject decoded;
    try {
      decoded = resource.decode(object.forApply());
    } catch (IllTypedException e) {
      throw TypeErrors.first(resource, object, e);
    }
    if (!decoded.unknownFields().isEmpty()) {
      String field = decoded.unknownFields().getFirst();
      throw object.error(field, "unknown field " + FieldError.quote(field));
    }
    return decoded.object();
  }

  private void requireStaticName(ManifestObject object) throws ManifestException {
    if (!object.name().endsWith(StaticNames.SUFFIX)) {
      throw object.error(
          "metadata.name", "must have a name ending with " + FieldError.quote(StaticNames.SUFFIX));
    }
    ManifestObject earlier = seen.putIfAbsent(new Id(object.type().kind(), object.name()), object);
    if (earlier != null) {
      throw object.error("metadata.name", "is already defined at " + earlier.place());
    }
  }

  private static void refuseReferences(ManifestObject object, ObjectValue complete)
      throws ManifestException {
    for (String field : List.of("paramKind", "paramRef")) {
      if (complete.at("spec", field).isPresent()) {
        throw object.error(
            "spec." + field, "spec." + field + " is not supported for static manifests");
      }
    }
    for (int i = 0; i < complete.items("webhooks").size(); i++) {
      if (complete.items("webhooks").get(i) instanceof ObjectValue webhook
          && webhook.at("clientConfig", "service").isPresent()) {
        throw object.error(
            "webhooks[" + i + "].clientConfig.service",
            "clientConfig.service is not supported for static manifests; use clientConfig.url"
                + " instead");
      }
    }
  }

  private void requirePolicies() throws ManifestException {
    for (ManifestObject object : seen.values()) {
      String kind = object.type().kind();
      String policy = object.value().text("spec", "policyName").orElse("");
      if (kind.endsWith(BINDING) && !seen.containsKey(new Id(kind.replace(BINDING, ""), policy))) {
        throw object.error(
            "spec.policyName",
            "references policy "
                + FieldError.quote(policy)
                + " which does not exist in the manifest directory");
      }
    }
  }
}
