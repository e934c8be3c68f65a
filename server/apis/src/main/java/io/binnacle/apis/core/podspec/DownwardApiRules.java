package io.binnacle.apis.core.podspec;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.PathRules;
import io.binnacle.apis.validation.ResourceRules;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Validates the downward API, as upstream's `validateObjectFieldSelector`,
/// `validateContainerResourceFieldSelector` and `validateDownwardAPIVolumeFile` do.
final class DownwardApiRules {
  private static final List<String> FIELDS_IN_FILES =
      List.of(
          "metadata.annotations",
          "metadata.labels",
          "metadata.name",
          "metadata.namespace",
          "metadata.uid");
  private static final List<String> FIELDS_IN_VARIABLES =
      List.of(
          "metadata.name",
          "metadata.namespace",
          "metadata.uid",
          "spec.nodeName",
          "spec.serviceAccountName",
          "status.hostIP",
          "status.hostIPs",
          "status.podIP",
          "status.podIPs");

  /// Fields that upstream recognizes, but allows in neither place.
  private static final Set<String> OTHER_FIELDS =
      Set.of("spec.restartPolicy", "spec.schedulerName", "status.phase");

  private static final List<String> RESOURCES =
      List.of(
          "limits.cpu",
          "limits.ephemeral-storage",
          "limits.memory",
          "requests.cpu",
          "requests.ephemeral-storage",
          "requests.memory");
  private static final Set<String> SIZE_DIVISORS =
      Set.of("1", "1k", "1M", "1G", "1T", "1P", "1E", "1Ki", "1Mi", "1Gi", "1Ti", "1Pi", "1Ei");
  private static final Pattern SUBSCRIPTED = Pattern.compile("([^\\[\\]']*)\\['(.*)'\\]");

  private DownwardApiRules() {}

  /// Validates a `downwardAPI` volume.
  static void checkVolume(ValidatedField source) {
    PathRules.checkMode(source.field("defaultMode"));
    PathRules.checkOwner(source.field("defaultUser"));
    for (ValidatedField file : source.field("items").items()) {
      // Upstream reports errors of all files on the path of the volume.
      checkFile(file.withPath(source.path()));
    }
  }

  static void checkFile(ValidatedField file) {
    file.field("path").requireNonEmpty();
    PathRules.checkNotReserved(file.field("path"));
    if (file.field("fieldRef").isPresent()) {
      checkFieldRef(file.field("fieldRef"), FIELDS_IN_FILES);
      if (file.field("resourceFieldRef").isPresent()) {
        // Upstream passes the word `resource` as the invalid value.
        file.reportInvalid(
            "fieldRef and resourceFieldRef can not be specified simultaneously", "\"resource\"");
      }
    } else if (file.field("resourceFieldRef").isPresent()) {
      checkResourceFieldRef(file.field("resourceFieldRef"), /* inVolume= */ true);
    } else {
      file.reportRequired("one of fieldRef and resourceFieldRef is required");
    }
    PathRules.checkMode(file.field("mode"));
    PathRules.checkOwner(file.field("user"));
  }

  /// Validates `fieldRef` of an environment variable.
  static void checkVariableFieldRef(ValidatedField reference) {
    checkFieldRef(reference, FIELDS_IN_VARIABLES);
  }

  /// Validates `resourceFieldRef` of an environment variable.
  static void checkVariableResourceFieldRef(ValidatedField reference) {
    checkResourceFieldRef(reference, /* inVolume= */ false);
  }

  private static void checkFieldRef(ValidatedField reference, List<String> allowed) {
    String version = reference.field("apiVersion").text();
    ValidatedField path = reference.field("fieldPath");
    if (!reference.field("apiVersion").requireNonEmpty() || !path.requireNonEmpty()) {
      return;
    }
    if (!version.equals("v1")) {
      path.reportInvalid("error converting fieldPath: unsupported pod version: " + version);
      return;
    }
    Matcher subscripted = SUBSCRIPTED.matcher(path.text());
    if (subscripted.matches()) {
      checkSubscript(reference, subscripted.group(1), subscripted.group(2));
      return;
    }
    // Old clients send `spec.host`.
    String name = path.is("spec.host") ? "spec.nodeName" : path.text();
    if (FIELDS_IN_FILES.contains(name)
        || FIELDS_IN_VARIABLES.contains(name)
        || OTHER_FIELDS.contains(name)) {
      path.withValue(Value.of(name)).requireOneOfStrings(allowed);
    } else {
      path.reportInvalid("error converting fieldPath: field label not supported: " + name);
    }
  }

  private static void checkSubscript(ValidatedField reference, String path, String key) {
    switch (path) {
      case "metadata.annotations", "metadata.labels" -> {
        // An annotation's key is case-insensitive.
        String name = path.endsWith("labels") ? key : key.toLowerCase(Locale.ROOT);
        reference.checkText(name, reference::labelKeyErrors);
      }
      default ->
          reference
              .field("fieldPath")
              .reportInvalid(
                  "error converting fieldPath: field label does not support subscript: "
                      + reference.field("fieldPath").text());
    }
  }

  /// Validates `resourceFieldRef`.
  ///
  /// @param inVolume whether the reference is in a volume, where it must name the container
  private static void checkResourceFieldRef(ValidatedField reference, boolean inVolume) {
    ValidatedField resource = reference.field("resource");
    String name = resource.text();
    if (inVolume && reference.field("containerName").isEmpty()) {
      reference.field("containerName").reportRequired();
    } else if (resource.requireNonEmpty()
        && !RESOURCES.contains(name)
        && !name.startsWith("requests.hugepages-")
        && !name.startsWith("limits.hugepages-")) {
      resource.requireOneOfStrings(RESOURCES);
    }
    checkDivisor(reference.field("divisor"), name);
  }

  private static void checkDivisor(ValidatedField divisor, String name) {
    if (ResourceRules.valueOf(divisor).signum() == 0) {
      return;
    }
    String value = ResourceRules.quantityText(divisor);
    String quoted = FieldError.quote(name); // Upstream prints the resource, not the divisor.
    if (name.endsWith(".cpu")) {
      if (!value.equals("1m") && !value.equals("1")) {
        divisor.reportInvalid(
            "only divisor's values 1m and 1 are supported with the cpu resource", quoted);
      }
      return;
    }
    String kind =
        name.endsWith(".memory")
            ? "memory"
            : name.endsWith(".ephemeral-storage")
                ? "local ephemeral storage"
                : name.contains(".hugepages-") ? "hugepages" : "";
    if (!kind.isEmpty() && !SIZE_DIVISORS.contains(value)) {
      divisor.reportInvalid(
          "only divisor's values 1, 1k, 1M, 1G, 1T, 1P, 1E, 1Ki, 1Mi, 1Gi, 1Ti, 1Pi, 1Ei are"
              + " supported with the "
              + kind
              + " resource",
          quoted);
    }
  }
}
