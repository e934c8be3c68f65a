package io.binnacle.validate;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.manifests.ManifestObject;
import io.binnacle.spi.value.ObjectValue;
import java.util.stream.Stream;

/// What Helm, Argo CD, Flux and kubectl do with an object, as far as its manifest tells.
final class DeployTools {
  static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

  /// The limit for all annotations of an object, to which client-side apply adds a copy of it.
  private static final int MAX_ANNOTATION_BYTES = 256 << 10;

  private DeployTools() {}

  static boolean isHook(ManifestObject object) {
    return !object.isCrd()
        && !(setting(object, "helm.sh/hook") + setting(object, "argocd.argoproj.io/hook"))
            .isEmpty();
  }

  /// Whether the object is never rejected as an update: it is deleted and created again, or left as
  /// it is.
  static boolean isNeverUpdated(ManifestObject object) {
    return isHook(object)
        || hasSyncOption(object, "Force=true")
        || isForcedByFlux(object)
        || setting(object, "kustomize.toolkit.fluxcd.io/ssa").equalsIgnoreCase("IfNotPresent");
  }

  /// Flux recreates such an object only if its update fails.
  static boolean isForcedByFlux(ManifestObject object) {
    return setting(object, "kustomize.toolkit.fluxcd.io/force").equalsIgnoreCase("enabled");
  }

  static boolean isTooLargeForClientSideApply(ManifestObject object) {
    return !hasSyncOption(object, "ServerSideApply=true")
        && !hasSyncOption(object, "Replace=true")
        && JsonWriter.write(object.value()).length > MAX_ANNOTATION_BYTES;
  }

  private static boolean hasSyncOption(ManifestObject object, String option) {
    return Stream.of(setting(object, "argocd.argoproj.io/sync-options").split(","))
        .map(String::strip)
        .anyMatch(option::equals);
  }

  /// Flux also reads its settings from labels.
  private static String setting(ManifestObject object, String key) {
    ObjectValue value = object.value();
    return value
        .text("metadata", "annotations", key)
        .or(() -> value.text("metadata", "labels", key).filter(_ -> key.contains(".fluxcd.io/")))
        .orElse("");
  }
}
