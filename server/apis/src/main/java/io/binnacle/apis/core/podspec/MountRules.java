package io.binnacle.apis.core.podspec;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.PathRules;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Validates volume mounts and devices of containers, as upstream's `ValidateVolumeMounts` and
/// `ValidateVolumeDevices` do.
final class MountRules {
  private MountRules() {}

  static void checkMounts(ValidatedField container, Map<String, ValidatedField> volumes) {
    ValidatedField mounts = container.field("volumeMounts");
    Map<String, String> devices = paths(container.field("volumeDevices"), "devicePath");
    boolean privileged = container.field("securityContext", "privileged").isTrue();
    Set<String> devicePaths = HashTables.setOf(devices.values());
    Set<String> mountPaths = new HashSet<>();
    for (ValidatedField mount : mounts.items()) {
      ValidatedField name = mount.field("name");
      ValidatedField path = mount.field("mountPath");
      name.requireNonEmpty();
      if (!volumes.containsKey(name.text())) {
        name.report(FieldError.notFound(name.path(), FieldError.quote(name.text())));
      }
      path.requireNonEmpty();
      if (!mountPaths.add(path.text())) {
        path.reportInvalidString("must be unique");
      }
      if (devices.containsKey(name.text())) {
        name.reportInvalidString("must not already exist in volumeDevices");
      }
      if (devicePaths.contains(path.text())) {
        path.reportInvalidString("must not already exist as a path in volumeDevices");
      }
      checkSubPaths(mounts, mount);
      checkPropagation(mounts, mount, privileged);
    }
  }

  /// Validates `subPath` and `subPathExpr`. Like upstream, reports errors on the list, not on the
  /// mount.
  private static void checkSubPaths(ValidatedField mounts, ValidatedField mount) {
    ValidatedField path = mount.field("subPath");
    if (!path.isEmpty()) {
      PathRules.checkDescending(path.withPath(mounts.path() + ".subPath"));
    }
    ValidatedField expression = mount.field("subPathExpr");
    if (!expression.isEmpty()) {
      if (!path.isEmpty()) {
        expression.reportInvalid("subPathExpr and subPath are mutually exclusive");
      }
      PathRules.checkDescending(expression.withPath(mounts.path() + ".subPathExpr"));
    }
  }

  /// Validates `mountPropagation` and `recursiveReadOnly`. Like upstream, reports errors on the
  /// list, not on the mount.
  private static void checkPropagation(
      ValidatedField mounts, ValidatedField mount, boolean privileged) {
    ValidatedField propagation =
        mount.field("mountPropagation").withPath(mounts.path() + ".mountPropagation");
    if (propagation.isPresent()) {
      propagation.requireOneOf(List.of("Bidirectional", "HostToContainer", "None"));
      if (propagation.is("Bidirectional") && !privileged) {
        propagation.reportForbidden(
            "Bidirectional mount propagation is available only to privileged containers");
      }
    }
    ValidatedField recursive =
        mount.field("recursiveReadOnly").withPath(mounts.path() + ".recursiveReadOnly");
    if (!recursive.isPresent() || recursive.is("Disabled")) {
      return;
    }
    if (!recursive.isOneOf("Enabled", "IfPossible")) {
      recursive.reportNotSupported(List.of("Disabled", "Enabled", "IfPossible"));
      return;
    }
    if (!mount.field("readOnly").isTrue()) {
      recursive.reportForbidden("may only be specified when readOnly is true");
    }
    if (propagation.isPresent() && !propagation.is("None")) {
      recursive.reportForbidden(
          "may only be specified when mountPropagation is None or not specified");
    }
  }

  static void checkDevices(ValidatedField container, Map<String, ValidatedField> volumes) {
    if (container.field("volumeDevices").isEmpty()) {
      return;
    }
    Map<String, String> mounts = paths(container.field("volumeMounts"), "mountPath");
    Set<String> mountPaths = HashTables.setOf(mounts.values());
    Set<String> paths = new HashSet<>();
    Set<String> names = new HashSet<>();
    for (ValidatedField device : container.field("volumeDevices").items()) {
      ValidatedField name = device.field("name");
      ValidatedField path = device.field("devicePath");
      name.requireNonEmpty();
      if (names.contains(name.text())) {
        name.reportInvalid("must be unique");
      }
      ValidatedField volume = volumes.get(name.text());
      if (volume == null) {
        name.report(FieldError.notFound(name.path(), FieldError.quote(name.text())));
      } else if (!volume.field("persistentVolumeClaim").isPresent()
          && !volume.field("ephemeral").isPresent()) {
        name.reportInvalid(
            "can only use volume source type of PersistentVolumeClaim or Ephemeral for block"
                + " mode");
      }
      path.requireNonEmpty();
      if (paths.contains(path.text())) {
        path.reportInvalidString("must be unique");
      }
      if (PathRules.hasBacksteps(path.text())) {
        path.reportInvalid("can not contain backsteps ('..')");
      } else {
        paths.add(path.text());
      }
      if (mounts.containsKey(name.text())) {
        name.reportInvalidString("must not already exist in volumeMounts");
      }
      if (mountPaths.contains(path.text())) {
        path.reportInvalidString("must not already exist as a path in volumeMounts");
      }
      if (!name.isEmpty()) {
        names.add(name.text());
      }
    }
  }

  /// Returns the paths of mounts or devices, by the names of their volumes.
  private static Map<String, String> paths(ValidatedField list, String member) {
    Map<String, String> paths = new HashMap<>();
    for (ValidatedField item : list.items()) {
      paths.put(item.field("name").text(), item.field(member).text());
    }
    return paths;
  }
}
