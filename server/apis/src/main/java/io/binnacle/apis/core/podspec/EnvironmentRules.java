package io.binnacle.apis.core.podspec;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.metadata.ObjectNameRule;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.Formats;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.PathRules;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Validates environment variables, as upstream's `ValidateEnv`, `ValidateEnvFrom` and
/// `validateFileKeyRefVolumes` do.
final class EnvironmentRules {
  private EnvironmentRules() {}

  static void checkVariables(ValidatedField variables) {
    for (ValidatedField variable : variables.items()) {
      variable.field("name").checkRequired(Formats::variableName);
      if (variable.field("valueFrom").isPresent()) {
        checkValueFrom(variable.field("valueFrom"), variable.field("value"));
      }
    }
  }

  private static void checkValueFrom(ValidatedField from, ValidatedField value) {
    int sources = 0;
    for (String kind :
        List.of("fieldRef", "resourceFieldRef", "configMapKeyRef", "secretKeyRef", "fileKeyRef")) {
      ValidatedField source = from.field(kind);
      if (!source.isPresent()) {
        continue;
      }
      sources++;
      switch (kind) {
        case "fieldRef" -> DownwardApiRules.checkVariableFieldRef(source);
        case "resourceFieldRef" -> DownwardApiRules.checkVariableResourceFieldRef(source);
        case "fileKeyRef" -> checkFileKeyRef(source);
        default -> checkKeyRef(source);
      }
    }
    if (sources == 0) {
      from.reportInvalid(
          "must specify one of: `fieldRef`, `resourceFieldRef`, `configMapKeyRef`"
              + (from.isEnabled(FeatureGate.ENV_FILES)
                  ? ", `secretKeyRef` or `fileKeyRef`"
                  : " or `secretKeyRef`"),
          ValidatedField.NO_VALUE);
    } else if (!value.isEmpty()) {
      from.reportInvalid("may not be specified when `value` is not empty", ValidatedField.NO_VALUE);
    } else if (sources > 1) {
      from.reportInvalid(
          "may not have more than one field specified at a time", ValidatedField.NO_VALUE);
    }
  }

  private static void checkKeyRef(ValidatedField source) {
    ValidatedField name = source.field("name");
    name.checkString(NameRules::dnsSubdomain);
    source.field("key").checkRequired(Formats::configKey);
  }

  private static void checkFileKeyRef(ValidatedField source) {
    source.field("key").checkRequired(Formats::variableName);
    source.field("volumeName").checkRequired(NameRules::dnsLabel);
    if (source.field("path").requireNonEmpty()) {
      PathRules.checkNoBacksteps(source.field("path"));
    }
  }

  static void checkEnvFrom(ValidatedField sources) {
    for (ValidatedField source : sources.items()) {
      source.field("prefix").checkIfNotEmpty(Formats::variableName);
      int found = 0;
      for (String kind : List.of("configMapRef", "secretRef")) {
        if (source.field(kind).isPresent()) {
          found++;
          // A trailing dash is valid, since upstream validates the name as a prefix here.
          source.field(kind, "name").checkRequired(ObjectNameRule.DNS_SUBDOMAIN::prefixErrors);
        }
      }
      if (found == 0) {
        sources.reportInvalid(
            "must specify one of: `configMapRef` or `secretRef`", ValidatedField.NO_VALUE);
      } else if (found > 1) {
        sources.reportInvalid(
            "may not have more than one field specified at a time", ValidatedField.NO_VALUE);
      }
    }
  }

  /// Checks that the files that `fileKeyRef` refers to are in `emptyDir` volumes.
  static void checkFileVolumes(ValidatedField spec) {
    Map<String, ValidatedField> volumes = new HashMap<>();
    for (ValidatedField volume : spec.field("volumes").items()) {
      volumes.put(volume.field("name").text(), volume);
    }
    for (ValidatedField container : Containers.all(spec)) {
      for (ValidatedField variable : container.field("env").items()) {
        ValidatedField file = variable.field("valueFrom", "fileKeyRef");
        if (!file.isPresent()) {
          continue;
        }
        ValidatedField name = file.field("volumeName");
        ValidatedField volume = volumes.get(name.text());
        if (volume == null) {
          name.report(FieldError.notFound(name.path(), FieldError.quote(name.text())));
        } else if (!volume.field("emptyDir").isPresent()) {
          name.reportInvalidString("referenced volume must be of type emptyDir");
        }
      }
    }
  }
}
