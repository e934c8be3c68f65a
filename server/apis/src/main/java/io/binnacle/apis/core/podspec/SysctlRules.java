package io.binnacle.apis.core.podspec;

import io.binnacle.apimachinery.validation.ValidatedField;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/// Validates the kernel parameters (sysctls) of a pod, as upstream's `validateSysctls` does.
final class SysctlRules {
  private static final int MAX_LENGTH = 253;
  private static final String SEGMENT = "[a-z0-9]([-_a-z0-9]*[a-z0-9])?";
  private static final String NAME = "(" + SEGMENT + "[\\./])*" + SEGMENT;
  private static final Pattern NAME_PATTERN = Pattern.compile(NAME);
  private static final Set<String> IPC_SYSCTLS =
      Set.of(
          "kernel.sem",
          "kernel.shmall",
          "kernel.shmmax",
          "kernel.shmmni",
          "kernel.shm_rmid_forced",
          "kernel.shm",
          "kernel.msgmax",
          "kernel.msgmnb",
          "kernel.msgmni",
          "kernel.msg");

  private SysctlRules() {}

  static void check(ValidatedField spec, PodValidationOptions options) {
    Set<String> seen = new HashSet<>();
    for (ValidatedField sysctl : spec.field("securityContext", "sysctls").items()) {
      ValidatedField name = sysctl.field("name");
      if (name.requireNonEmpty()) {
        if (name.text().length() > MAX_LENGTH || !NAME_PATTERN.matcher(name.text()).matches()) {
          name.reportInvalid(
              "must have at most " + MAX_LENGTH + " characters and match regex ^" + NAME + "$");
        } else if (seen.contains(name.text())) {
          name.reportDuplicate();
        }
      }
      if (!options.allowHostSysctls() && isSharedWithHost(spec, name.text())) {
        String sharing = isNetworkSysctl(name.text()) ? "hostNetwork" : "hostIPC";
        name.reportInvalid("may not be specified when '" + sharing + "' is true");
      }
      seen.add(name.text());
    }
  }

  /// Returns whether a sysctl belongs to a namespace that the pod shares with the host.
  static boolean isSharedWithHost(ValidatedField spec, String name) {
    return (spec.field("hostNetwork").isTrue() && isNetworkSysctl(name))
        || (spec.field("hostIPC").isTrue() && isIpcSysctl(name));
  }

  private static boolean isNetworkSysctl(String name) {
    return dotted(name).startsWith("net.");
  }

  private static boolean isIpcSysctl(String name) {
    return IPC_SYSCTLS.contains(dotted(name)) || dotted(name).startsWith("fs.mqueue.");
  }

  /// Returns the name with dots as separators: if its first separator is a slash, slashes and dots
  /// are swapped. Like upstream, cuts the name at a `*`.
  private static String dotted(String name) {
    int separator = 0;
    while (separator < name.length() && "./".indexOf(name.charAt(separator)) < 0) {
      separator++;
    }
    boolean slashes = separator < name.length() && name.charAt(separator) == '/';
    String dotted = slashes ? name.replace('.', '\0').replace('/', '.').replace('\0', '/') : name;
    int star = dotted.indexOf('*');
    return star < 0 ? dotted : dotted.substring(0, star);
  }
}
