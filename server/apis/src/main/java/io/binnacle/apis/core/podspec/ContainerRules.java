package io.binnacle.apis.core.podspec;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.Formats;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.validation.PortRules;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/// Validates containers, as upstream's `validateContainerCommon`, `validateContainers`,
/// `validateInitContainers` and `validateEphemeralContainers` do.
public final class ContainerRules {
  private static final String ONLY_FOR_SIDECARS =
      "may not be set for init containers without restartPolicy=Always";
  private static final String NOT_EPHEMERAL = "cannot be set for an Ephemeral Container";

  private final PodContext pod;

  ContainerRules(PodContext pod) {
    this.pod = pod;
  }

  void checkRegular(ValidatedField containers) {
    if (!containers.requireNonEmpty()) {
      return;
    }
    Set<String> names = new HashSet<>();
    for (ValidatedField container : containers.items()) {
      checkCommonFields(container);
      container.field("name").requireUnique(names);
      ProbeAndLifecycleRules.checkLifecycle(
          container.field("lifecycle"), pod.gracePeriod(), pod.os());
      ProbeAndLifecycleRules.checkProbes(container, pod.gracePeriod());
      RestartPolicyRules.check(container, pod.options());
    }
    checkHostPorts(containers.items());
  }

  void checkInit(ValidatedField containers, ValidatedField regular) {
    Set<String> names = names(regular);
    for (ValidatedField container : containers.items()) {
      checkCommonFields(container);
      RestartPolicyRules.checkInit(container, pod.options());
      ValidatedField name = container.field("name");
      if (names.contains(name.text())) {
        name.reportDuplicate();
      } else if (!name.isEmpty()) {
        names.add(name.text());
      }
      // Upstream reports index 0 here, whichever container has the error.
      checkHostPorts(List.of(container.withPath(containers.path() + "[0]")));
      boolean sidecar = container.field("restartPolicy").is("Always");
      if (sidecar) {
        ProbeAndLifecycleRules.checkLifecycle(
            container.field("lifecycle"), pod.gracePeriod(), pod.os());
        ProbeAndLifecycleRules.checkProbes(container, pod.gracePeriod());
      } else {
        for (String field :
            List.of("lifecycle", "livenessProbe", "readinessProbe", "startupProbe")) {
          container.field(field).forbidIfPresent(ONLY_FOR_SIDECARS);
        }
        if (!pod.options().allowRestartOnResize()
            && container.has(VersionChange.INIT_RESIZE_POLICY_CHECKED)) {
          forbidRestartOnResize(container);
        }
      }
    }
  }

  private static void forbidRestartOnResize(ValidatedField container) {
    for (ValidatedField policy : container.field("resizePolicy").items()) {
      if (policy.field("restartPolicy").is("RestartContainer")) {
        policy
            .field("restartPolicy")
            .reportInvalid("must not be set to 'RestartContainer' for non-sidecar initContainers");
      }
    }
  }

  void checkEphemeral(ValidatedField containers, ValidatedField spec) {
    if (containers.isEmpty()) {
      return;
    }
    Set<String> targetNames = names(spec.field("containers"));
    targetNames.addAll(names(spec.field("initContainers")));
    Set<String> names = new HashSet<>(targetNames);
    for (ValidatedField container : containers.items()) {
      checkCommonFields(container);
      checkImage(container);
      container.field("name").requireUnique(names);
      ValidatedField target = container.field("targetContainerName");
      if (!target.isEmpty() && !targetNames.contains(target.text())) {
        target.reportNotFound();
      }
      for (String field :
          List.of(
              "ports",
              "resources",
              "resizePolicy",
              "restartPolicy",
              "restartPolicyRules",
              "livenessProbe",
              "readinessProbe",
              "startupProbe",
              "lifecycle")) {
        // Go compares with the zero value: an empty `resources` equals it, an empty list does not.
        if (field.equals("resources")
            ? !container.field(field).isEmpty()
            : container.field(field).isNotNil()) {
          container.field(field).reportForbidden(NOT_EPHEMERAL);
        }
      }
      for (ValidatedField mount : container.field("volumeMounts").items()) {
        for (String field : List.of("subPath", "subPathExpr")) {
          mount.field(field).forbidIfNotEmpty(NOT_EPHEMERAL);
        }
      }
    }
  }

  private static Set<String> names(ValidatedField containers) {
    Set<String> names = new HashSet<>();
    containers.items().forEach(container -> names.add(container.field("name").text()));
    return names;
  }

  private void checkCommonFields(ValidatedField container) {
    container.field("name").checkRequired(NameRules::dnsLabel);
    container.field("image").requireNonEmpty();
    ValidatedField message = container.field("terminationMessagePolicy");
    message.checkRequiredEnum(List.of("File", "FallbackToLogsOnError"));
    container.field("ports").checkUnlessKnownValid(ContainerRules::checkPorts);
    container.field("env").checkUnlessKnownValid(EnvironmentRules::checkVariables);
    EnvironmentRules.checkEnvFrom(container.field("envFrom"));
    MountRules.checkMounts(container, pod.volumes());
    MountRules.checkDevices(container, pod.volumes());
    checkPullPolicy(container.field("imagePullPolicy"));
    ResourceRequirementRules.checkContainer(
        container.field("resources"), pod.claims(), pod.options());
    RestartPolicyRules.checkResizePolicies(container.field("resizePolicy"), pod.restartPolicy());
    SecurityContextRules.checkContainer(container.field("securityContext"), pod);
  }

  /// Checks that an image name has no surrounding whitespace, which upstream checks in pods and not
  /// in templates.
  public static void checkImage(ValidatedField container) {
    ValidatedField image = container.field("image");
    if (!image.text().strip().equals(image.text())) {
      image.reportInvalid("must not have leading or trailing whitespace");
    }
  }

  static void checkPullPolicy(ValidatedField policy) {
    policy.checkRequiredEnum(List.of("Always", "IfNotPresent", "Never"));
  }

  private static void checkPorts(ValidatedField ports) {
    Set<String> names = new HashSet<>();
    for (ValidatedField port : ports.items()) {
      ValidatedField name = port.field("name");
      if (!name.isEmpty()) {
        List<String> errors = Formats.portName(name.text());
        name.reportErrors(errors);
        if (errors.isEmpty() && !names.add(name.text())) {
          name.reportDuplicate();
        }
      }
      ValidatedField number = port.field("containerPort");
      if (number.requireNonEmpty()) {
        PortRules.checkNumber(number);
      }
      ValidatedField host = port.field("hostPort");
      if (!host.isEmpty()) {
        PortRules.checkNumber(host);
      }
      PortRules.checkProtocol(port.field("protocol"));
    }
  }

  /// Checks that no two containers use the same host port.
  private static void checkHostPorts(List<ValidatedField> containers) {
    Set<String> usedPorts = new HashSet<>();
    for (ValidatedField container : containers) {
      for (ValidatedField port : container.field("ports").items()) {
        OptionalLong number = port.field("hostPort").integer();
        if (number.orElse(0) == 0) {
          continue;
        }
        String shown =
            port.field("protocol").text()
                + "/"
                + port.field("hostIP").text()
                + "/"
                + number.getAsLong();
        if (!usedPorts.add(shown)) {
          port.report(FieldError.duplicate(port.field("hostPort").path(), FieldError.quote(shown)));
        }
      }
    }
  }
}
