package io.binnacle.structural;

import io.binnacle.apimachinery.apply.ReplicasOwners;
import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.schema.IllTypedException;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The subresource `scale` of a custom resource in one version, as upstream's `ScaleREST`: reads
/// and writes the fields that the definition names. Immutable and thread-safe.
public final class ScaleSubresource {
  /// The number of replicas in a Scale whose object has none: an update must replace it.
  private static final long NOT_SET = Integer.MIN_VALUE;

  private final String specReplicasPath;
  private final String statusReplicasPath;
  private final Optional<String> labelSelectorPath;
  private final ReplicasOwners owners;

  private ScaleSubresource(ObjectValue scale, ReplicasOwners owners) {
    this.specReplicasPath = scale.text("specReplicasPath").orElse("");
    this.statusReplicasPath = scale.text("statusReplicasPath").orElse("");
    this.labelSelectorPath = scale.text("labelSelectorPath");
    this.owners = owners;
  }

  /// Returns the subresource of a version; empty if it has none.
  ///
  /// @param spec `spec` of the definition
  /// @param version the name of the version
  public static Optional<ScaleSubresource> of(ObjectValue spec, String version) {
    String group = spec.text("group").orElse("") + "/";
    Map<String, List<String>> replicasPaths = new HashMap<>();
    Optional<ObjectValue> scale = Optional.empty();
    for (Value item : spec.items("versions")) {
      ObjectValue candidate = item instanceof ObjectValue object ? object : ObjectValue.empty();
      String name = candidate.text("name").orElse("");
      Optional<ObjectValue> declared = candidate.object("subresources", "scale");
      replicasPaths.put(
          group + name,
          declared
              .flatMap(s -> s.text("specReplicasPath"))
              .map(NestedFields::path)
              .orElse(List.of()));
      scale = name.equals(version) ? declared : scale;
    }
    return scale.map(
        s -> new ScaleSubresource(s, new ReplicasOwners(group + version, replicasPaths)));
  }

  /// Returns the Scale of an object.
  ///
  /// @throws ApiException if the object has no number of replicas, or a field has the wrong type
  public ObjectValue show(ObjectValue stored) {
    if (specReplicas(stored).isEmpty()) {
      throw ApiErrors.internal(
          "the spec replicas field " + FieldError.quote(specReplicasPath) + " does not exist");
    }
    return showOrZero(stored);
  }

  /// Like [#show], but an object without a number of replicas has 0.
  public ObjectValue showOrZero(ObjectValue stored) {
    return scale(stored, 0);
  }

  /// Returns the Scale of an object, with its field managers, for an update.
  ///
  /// @throws ApiException if a field has the wrong type
  public ObjectValue showWithFieldManagers(ObjectValue stored) {
    return owners.show(stored, scale(stored, NOT_SET));
  }

  /// Returns the object with the number of replicas and the field managers of an updated Scale. The
  /// caller must check that `uid` and `resourceVersion` of the Scale are those of the object.
  ///
  /// @throws ApiException if the Scale has no number of replicas, or if the number cannot be set in
  ///   the object
  public ObjectValue merge(ObjectValue scale, ObjectValue stored) {
    long replicas = scale.integer("spec", "replicas").orElse(0L);
    if (replicas == NOT_SET) {
      throw ApiErrors.badRequest(
          "the spec replicas field " + FieldError.quote(specReplicasPath) + " cannot be empty");
    }
    try {
      return owners.update(
          NestedFields.with(stored, NestedFields.path(specReplicasPath), NumberValue.of(replicas)),
          scale);
    } catch (IllTypedException illTyped) {
      throw internalError(illTyped);
    }
  }

  private Optional<Long> specReplicas(ObjectValue stored) {
    try {
      return NestedFields.integer(stored, NestedFields.path(specReplicasPath));
    } catch (IllTypedException illTyped) {
      throw internalError(illTyped);
    }
  }

  /// @param absent the number of replicas if the object has none
  private ObjectValue scale(ObjectValue stored, long absent) {
    long replicas = specReplicas(stored).orElse(absent);
    try {
      long statusReplicas =
          NestedFields.integer(stored, NestedFields.path(statusReplicasPath)).orElse(0L);
      String selector =
          labelSelectorPath.isPresent()
              ? NestedFields.text(stored, NestedFields.path(labelSelectorPath.get())).orElse("")
              : "";
      return ScaleObjects.of(stored, replicas, statusReplicas, selector);
    } catch (IllTypedException illTyped) {
      throw internalError(illTyped);
    }
  }

  /// An error that upstream returns without a status, so that clients get a plain 500.
  private static ApiException internalError(IllTypedException illTyped) {
    return new ApiException(Status.failure(500, "", String.valueOf(illTyped.getMessage())));
  }

  /// Validates the number of replicas in the specification of an object.
  List<FieldError> specErrors(ObjectValue object) {
    return replicasErrors(object, specReplicasPath);
  }

  /// Validates the number of replicas and the label selector in the status of an object.
  List<FieldError> statusErrors(ObjectValue object) {
    List<FieldError> errors = new ArrayList<>(replicasErrors(object, statusReplicasPath));
    if (labelSelectorPath.isPresent()) {
      try {
        NestedFields.text(object, NestedFields.path(labelSelectorPath.get()));
      } catch (IllTypedException illTyped) {
        errors.add(
            FieldError.invalid(
                labelSelectorPath.get(), "\"\"", String.valueOf(illTyped.getMessage())));
      }
    }
    return errors;
  }

  private static List<FieldError> replicasErrors(ObjectValue object, String path) {
    long replicas = 0;
    String error = "";
    try {
      replicas = NestedFields.integer(object, NestedFields.path(path)).orElse(0L);
      if (replicas < 0) {
        error = "should be a non-negative integer";
      } else if (replicas > Integer.MAX_VALUE) {
        error = "should be less than or equal to " + Integer.MAX_VALUE;
      }
    } catch (IllTypedException illTyped) {
      error = String.valueOf(illTyped.getMessage());
    }
    return error.isEmpty()
        ? List.of()
        : List.of(FieldError.invalid(path, Long.toString(replicas), error));
  }
}
