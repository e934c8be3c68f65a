package io.binnacle.apis.core.podspec;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import java.util.List;
import java.util.regex.Pattern;

/// Validates Windows pods and the options that only they can have, as upstream's
/// `validateWindowsSecurityContextOptions`, `validateWindowsHostProcessPod`, `validateWindows` and
/// `validateLinux` do.
final class WindowsRules {
  private static final int MAX_CREDENTIAL_SPEC_LENGTH = 64 * 1024;
  private static final int MAX_DOMAIN_LENGTH = 255;
  private static final int MAX_USER_LENGTH = 104;
  private static final Pattern CONTROL_CHARACTER = Pattern.compile("\\p{Cntrl}");
  private static final Pattern NET_BIOS =
      Pattern.compile("[^\\\\/:*?\"<>|.][^\\\\/:*?\"<>|]{0,14}");
  private static final String LABEL = "[a-zA-Z0-9](?:[a-zA-Z0-9-]{0,61}[a-zA-Z0-9])?";
  private static final Pattern DNS = Pattern.compile(LABEL + "(?:\\." + LABEL + ")*+");
  private static final Pattern DOTS_AND_SPACES = Pattern.compile("[. ]+");
  private static final Pattern ILLEGAL_CHARACTER = Pattern.compile("[\"/\\\\:;|=,+*?<>@\\[\\]]");
  private static final String NOT_ON_WINDOWS = "cannot be set for a windows pod";

  private WindowsRules() {}

  static void checkOptions(ValidatedField options) {
    options.field("gmsaCredentialSpecName").checkEnumFormat(NameRules::dnsSubdomain);
    ValidatedField content = options.field("gmsaCredentialSpec");
    if (content.isPresent() && content.text().isEmpty()) {
      content.reportInvalidEnum("gmsaCredentialSpec cannot be an empty string");
    } else if (content.text().length() > MAX_CREDENTIAL_SPEC_LENGTH) {
      content.reportInvalidEnum("gmsaCredentialSpec size must be under 64 KiB");
    }
    options.field("runAsUserName").ifPresent(WindowsRules::checkUserName);
  }

  private static void checkUserName(ValidatedField name) {
    String[] parts = name.text().split("\\\\", -1);
    if (name.text().isEmpty()) {
      name.reportInvalidEnum("runAsUserName cannot be an empty string");
    } else if (CONTROL_CHARACTER.matcher(name.text()).find()) {
      name.reportInvalidEnum("runAsUserName cannot contain control characters");
    } else if (parts.length > 2) {
      name.reportInvalidEnum("runAsUserName cannot contain more than one backslash");
    } else {
      if (parts.length == 2) {
        checkDomain(name, parts[0]);
      }
      checkUser(name, parts[parts.length - 1]);
    }
  }

  private static void checkDomain(ValidatedField name, String domain) {
    if (domain.length() > MAX_DOMAIN_LENGTH) {
      name.reportInvalidEnum("runAsUserName's Domain length must be under 256 characters");
    }
    if (!NET_BIOS.matcher(domain).matches() && !DNS.matcher(domain).matches()) {
      name.reportInvalidEnum("runAsUserName's Domain doesn't match the NetBios nor the DNS format");
    }
  }

  private static void checkUser(ValidatedField name, String user) {
    if (user.isEmpty()) {
      name.reportInvalidEnum("runAsUserName's User cannot be empty");
    } else if (user.length() > MAX_USER_LENGTH) {
      name.reportInvalidEnum("runAsUserName's User length must not be longer than 104 characters");
    }
    if (DOTS_AND_SPACES.matcher(user).matches()) {
      name.reportInvalidEnum("runAsUserName's User cannot contain only periods or spaces");
    }
    if (ILLEGAL_CHARACTER.matcher(user).find()) {
      name.reportInvalidEnum(
          "runAsUserName's User cannot contain the following characters: \"/\\:;|=,+*?<>@[]");
    }
  }

  /// Checks that either all containers or none are HostProcess containers.
  static void checkHostProcesses(ValidatedField spec) {
    ValidatedField podFlag = spec.field("securityContext", "windowsOptions", "hostProcess");
    List<ValidatedField> containers = Containers.all(spec);
    int hostProcesses = 0;
    for (ValidatedField container : containers) {
      ValidatedField containerFlag =
          container.field("securityContext", "windowsOptions", "hostProcess");
      if (podFlag.isPresent()
          && containerFlag.isPresent()
          && podFlag.isTrue() != containerFlag.isTrue()) {
        containerFlag.reportInvalid(
            "pod hostProcess value must be identical if both are specified, was "
                + podFlag.isTrue());
      }
      if (containerFlag.isPresent() ? containerFlag.isTrue() : podFlag.isTrue()) {
        hostProcesses++;
      }
    }
    if (hostProcesses == 0) {
      return;
    }
    if (hostProcesses != containers.size()) {
      spec.reportInvalid(
          "If pod contains any hostProcess containers then all containers must be HostProcess"
              + " containers",
          ValidatedField.NO_VALUE);
    }
    if (!spec.field("hostNetwork").isTrue()) {
      spec.field("hostNetwork")
          .reportInvalid(
              "hostNetwork must be true if pod contains any hostProcess containers", "false");
    }
  }

  /// Validates `os.name`, and checks that the pod sets no fields that this operating system does
  /// not support.
  static void checkOperatingSystem(ValidatedField spec) {
    ValidatedField os = spec.field("os");
    if (!os.isPresent()) {
      return;
    }
    switch (os.field("name").text()) {
      case "" -> os.field("name").reportRequired();
      case "linux" -> checkLinux(spec);
      case "windows" -> checkWindows(spec);
      default ->
          os.report(
              FieldError.notSupported(
                  os.path(), os.field("name").jsonText(), List.of("linux", "windows")));
    }
  }

  private static void checkLinux(ValidatedField spec) {
    forbid(
        spec.field("securityContext"),
        "windows options cannot be set for a linux pod",
        "windowsOptions");
    for (ValidatedField container : Containers.all(spec)) {
      forbid(
          container.field("securityContext"),
          "windows options cannot be set for a linux pod",
          "windowsOptions");
    }
  }

  private static void checkWindows(ValidatedField spec) {
    ValidatedField context = spec.field("securityContext");
    forbid(context, NOT_ON_WINDOWS, "appArmorProfile", "seLinuxOptions");
    boolean areNamespacesLast = spec.has(VersionChange.HOST_FIELDS_IN_POD_SPEC);
    if (!areNamespacesLast) {
      forbidHostNamespaces(spec);
    }
    forbid(context, NOT_ON_WINDOWS, "seccompProfile", "fsGroup", "fsGroupChangePolicy");
    context.field("sysctls").forbidIfNotEmpty(NOT_ON_WINDOWS);
    if (!areNamespacesLast) {
      forbid(spec, NOT_ON_WINDOWS, "shareProcessNamespace");
    }
    forbid(
        context,
        NOT_ON_WINDOWS,
        "runAsUser",
        "runAsGroup",
        "supplementalGroups",
        "supplementalGroupsPolicy",
        "seLinuxChangePolicy");
    if (areNamespacesLast) {
      forbidHostNamespaces(spec);
      forbid(spec, NOT_ON_WINDOWS, "shareProcessNamespace");
    }
    for (ValidatedField container : Containers.all(spec)) {
      forbid(
          container.field("securityContext"),
          NOT_ON_WINDOWS,
          "appArmorProfile",
          "seLinuxOptions",
          "seccompProfile",
          "capabilities",
          "readOnlyRootFilesystem",
          "privileged",
          "allowPrivilegeEscalation",
          "procMount",
          "runAsUser",
          "runAsGroup");
    }
  }

  private static void forbidHostNamespaces(ValidatedField spec) {
    forbid(spec, NOT_ON_WINDOWS, "hostUsers");
    for (String name : List.of("hostPID", "hostIPC")) {
      spec.field(name).forbidIfTrue(NOT_ON_WINDOWS);
    }
  }

  private static void forbid(ValidatedField context, String why, String... names) {
    for (String name : names) {
      context.field(name).forbidIfPresent(why);
    }
  }
}
