package io.binnacle.apis.storage;

import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.validation.DeclarativeValidation;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.spi.value.ObjectValue;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Validates CSIDrivers, as `ValidateCSIDriver` of Kubernetes does.
final class CsiDriverRules implements KindRules {
  private static final long MIN_TOKEN_SECONDS = 600;
  private static final long MAX_TOKEN_SECONDS = 1L << 32;

  @Override
  public void validateCreate(ValidatedField object) {
    ValidatedField spec = object.field("spec");
    // Upstream's messages misspell the name of this field.
    attachRequired(spec).requirePresent();
    spec.field("podInfoOnMount").requirePresent();
    spec.field("storageCapacity").requirePresent();
    ValidatedField policy = spec.field("fsGroupPolicy");
    policy.checkEnumIfPresent(List.of("File", "None", "ReadWriteOnceWithFSType"));
    checkTokenRequests(spec.field("tokenRequests"));
    ValidatedField modes = spec.field("volumeLifecycleModes");
    modes
        .items()
        .forEach(m -> m.withPath(modes.path()).requireOneOf(List.of("Persistent", "Ephemeral")));
    spec.field("seLinuxMount").requirePresent();
    ValidatedField period = spec.field("nodeAllocatableUpdatePeriodSeconds");
    period.requireAtLeast(10, "must be greater than or equal to 10 seconds");
    ValidatedField secrets = spec.field("serviceAccountTokenInSecrets");
    if (secrets.isPresent() && spec.field("tokenRequests").size() == 0) {
      secrets.reportInvalid(
          "serviceAccountTokenInSecrets is set but no tokenRequests are specified");
    }
  }

  @Override
  public void validateUpdate(ValidatedField object, ObjectValue old) {
    validateCreate(object);
    ValidatedField spec = object.field("spec");
    ValidatedField before = object.other(old).field("spec");
    attachRequired(spec).requireUnchanged(before.field("attachRequired"));
    spec.field("volumeLifecycleModes").requireUnchanged(before.field("volumeLifecycleModes"));
  }

  private static void checkTokenRequests(ValidatedField requests) {
    Set<String> audiences = new HashSet<>();
    for (ValidatedField request : requests.items()) {
      ValidatedField audience = request.field("audience");
      if (!audiences.add(audience.text())) {
        audience.reportDuplicate();
        continue;
      }
      ValidatedField seconds = request.field("expirationSeconds");
      seconds.requireAtLeast(MIN_TOKEN_SECONDS, "may not specify a duration less than 10 minutes");
      seconds.requireAtMost(
          MAX_TOKEN_SECONDS, "may not specify a duration larger than 2^32 seconds");
    }
  }

  @Override
  public void validateDeclared(ValidatedField object, Optional<ObjectValue> old) {
    if (object.has(VersionChange.DECLARED_METADATA_RULES)) {
      DeclarativeValidation.checkImmutable(object, old, "spec", "volumeLifecycleModes");
    }
  }

  private static ValidatedField attachRequired(ValidatedField spec) {
    ValidatedField field = spec.field("attachRequired");
    return spec.has(VersionChange.ATTACH_REQUIRED_SPELLED)
        ? field
        : field.withPath("spec.attachedRequired");
  }
}
