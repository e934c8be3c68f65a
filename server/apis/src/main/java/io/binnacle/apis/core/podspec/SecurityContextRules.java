package io.binnacle.apis.core.podspec;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.validation.Formats;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.validation.GoStruct;
import io.binnacle.apis.validation.PathRules;
import java.util.List;

/// Validates the security contexts of containers and pods, as upstream's `ValidateSecurityContext`
/// and `validatePodSpecSecurityContext` do.
public final class SecurityContextRules {
  private static final int MAX_PROFILE_LENGTH = 4095;
  private static final List<String> PROFILE_TYPES =
      List.of("Localhost", "RuntimeDefault", "Unconfined");

  private SecurityContextRules() {}

  /// Validates the security context of a container.
  static void checkContainer(ValidatedField context, PodContext pod) {
    if (!context.isPresent()) {
      return;
    }
    checkUserId(context.field("runAsUser"));
    checkUserId(context.field("runAsGroup"));
    ValidatedField mount = context.field("procMount");
    if (mount.isPresent()) {
      mount.requireOneOf(List.of("Default", "Unmasked"));
      if (pod.hostUsers() && mount.is("Unmasked")) {
        mount.reportInvalid("`hostUsers` must be false to use `Unmasked`");
      }
    }
    checkSeccomp(context.field("seccompProfile"));
    ValidatedField escalation = context.field("allowPrivilegeEscalation");
    if (escalation.isPresent() && !escalation.isTrue()) {
      if (context.field("privileged").isTrue()) {
        context.reportInvalid(
            "cannot set `allowPrivilegeEscalation` to false and `privileged` to true",
            GoStruct.SECURITY_CONTEXT.toJson(context));
      }
      for (ValidatedField capability : context.field("capabilities", "add").items()) {
        if (capability.is("CAP_SYS_ADMIN") && !pod.options().allowSysAdminWithoutEscalation()) {
          context.reportInvalid(
              "cannot set `allowPrivilegeEscalation` to false and `capabilities.Add`"
                  + " CAP_SYS_ADMIN",
              GoStruct.SECURITY_CONTEXT.toJson(context));
        }
      }
    }
    WindowsRules.checkOptions(context.field("windowsOptions"));
    checkAppArmor(context.field("appArmorProfile"));
  }

  /// Validates the security context of a pod.
  static void checkPod(ValidatedField spec, PodValidationOptions options) {
    ValidatedField context = spec.field("securityContext");
    checkUserId(context.field("fsGroup"));
    checkUserId(context.field("runAsUser"));
    checkUserId(context.field("runAsGroup"));
    context.field("supplementalGroups").items().forEach(SecurityContextRules::checkUserId);
    ValidatedField sharing = spec.field("shareProcessNamespace");
    boolean isSharingInSpec = spec.has(VersionChange.HOST_FIELDS_IN_POD_SPEC);
    if (!isSharingInSpec) {
      checkProcessSharing(sharing.withPath(context.path() + ".shareProcessNamespace"), spec);
    }
    SysctlRules.check(spec, options);
    context.field("fsGroupChangePolicy").checkEnumIfPresent(List.of("Always", "OnRootMismatch"));
    checkSeccomp(context.field("seccompProfile"));
    WindowsRules.checkOptions(context.field("windowsOptions"));
    checkAppArmor(context.field("appArmorProfile"));
    context.field("supplementalGroupsPolicy").checkEnumIfPresent(List.of("Merge", "Strict"));
    if (context.field("seLinuxChangePolicy").isPresent()) {
      context
          .field("seLinuxChangePolicy")
          .requireOneOf(
              context.isEnabled(FeatureGate.SELINUX_MOUNT) || options.allowAnySelinuxPolicy()
                  ? List.of("MountOption", "Recursive")
                  : List.of("Recursive"));
    }
    if (isSharingInSpec) {
      checkProcessSharing(sharing, spec);
    }
  }

  private static void checkProcessSharing(ValidatedField sharing, ValidatedField spec) {
    if (sharing.isTrue() && spec.field("hostPID").isTrue()) {
      sharing.reportInvalid("ShareProcessNamespace and HostPID cannot both be enabled");
    }
  }

  public static void checkUserId(ValidatedField id) {
    if (id.integer().isPresent()) {
      id.reportErrors(Formats.userId(id.integer().getAsLong()));
    }
  }

  private static void checkSeccomp(ValidatedField profile) {
    if (!profile.isPresent()) {
      return;
    }
    ValidatedField type = profile.field("type");
    ValidatedField path = profile.field("localhostProfile");
    if (type.requireNonEmpty("type is required when seccompProfile is set")) {
      type.requireOneOf(PROFILE_TYPES);
    }
    profile
        .field("oci")
        .ifPresent(
            oci ->
                oci.reportInvalid(
                    "may only be specified when `type` is \"OCI\"", ValidatedField.NO_VALUE));
    if (!type.is("Localhost")) {
      if (path.isPresent()) {
        path.reportInvalid(
            "can only be set when seccomp type is Localhost",
            GoStruct.SECCOMP_PROFILE.toJson(profile));
      }
    } else if (!path.isPresent()) {
      path.reportRequired("must be set when seccomp type is Localhost");
    } else {
      PathRules.checkDescending(path);
    }
  }

  private static void checkAppArmor(ValidatedField profile) {
    if (!profile.isPresent()) {
      return;
    }
    ValidatedField type = profile.field("type");
    ValidatedField path = profile.field("localhostProfile");
    switch (type.text()) {
      case "Localhost" -> checkLocalhostProfile(path);
      case "RuntimeDefault", "Unconfined" -> {
        if (path.isPresent()) {
          path.reportInvalidEnum("can only be set when AppArmor type is Localhost");
        }
      }
      case "" -> type.reportRequired("type is required when appArmorProfile is set");
      default -> type.reportNotSupported(PROFILE_TYPES);
    }
  }

  private static void checkLocalhostProfile(ValidatedField path) {
    if (!path.requirePresent("must be set when AppArmor type is Localhost")) {
      return;
    }
    String text = path.text();
    if (!text.strip().equals(text)) {
      path.reportInvalid("must not be padded with whitespace", FieldError.quote(text));
    } else if (text.isEmpty()) {
      path.reportRequired("must be set when AppArmor type is Localhost");
    }
    path.requireMaxLength(MAX_PROFILE_LENGTH);
  }
}
