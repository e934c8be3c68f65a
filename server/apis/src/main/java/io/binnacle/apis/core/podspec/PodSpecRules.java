package io.binnacle.apis.core.podspec;

import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.SelectorRules;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Validates the specification of a pod, in the order of upstream's `ValidatePodSpec`.
public final class PodSpecRules {
  private static final int MAX_HOSTNAME_OVERRIDE_LENGTH = 64;

  private PodSpecRules() {}

  /// Validates the specification in a pod template.
  static void checkInTemplate(ValidatedField spec, PodValidationOptions options) {
    if (!spec.isKnownValid()) {
      check(spec, "", /* mirror= */ false, options);
    }
  }

  /// Whether [#check] has accepted the specification of a pod, and the metadata that it depends on.
  public static boolean isKnownValid(ValidatedField pod) {
    ValidatedField spec = pod.field("spec");
    ValidatedField metadata = pod.field("metadata");
    return spec.isKnownValid()
        && AnnotationRules.mirrorAnnotation(metadata).isAsInValidObject()
        // The name is part of the names of PVCs for ephemeral volumes.
        && (metadata.field("name").isKnownValid()
            || spec.field("volumes").items().stream()
                .noneMatch(volume -> volume.field("ephemeral").isPresent()));
  }

  /// @param podName the pod's name; empty in a template
  /// @param mirror whether the pod is a mirror pod
  public static void check(
      ValidatedField spec, String podName, boolean mirror, PodValidationOptions options) {
    ValidatedField gracePeriod = spec.field("terminationGracePeriodSeconds");
    gracePeriod.requirePresent();
    boolean hostUsers = !spec.field("hostUsers").isPresent() || spec.field("hostUsers").isTrue();
    Map<String, ValidatedField> volumes =
        VolumeRules.check(spec.field("volumes"), podName, options);
    Set<String> claims = PodResourceClaimRules.check(spec.field("resourceClaims"), mirror);
    PodContext context =
        new PodContext(
            volumes,
            claims,
            gracePeriod.integer(),
            spec.field("restartPolicy").text(),
            hostUsers,
            spec.field("os", "name").text(),
            options);
    ContainerRules containers = new ContainerRules(context);
    containers.checkRegular(spec.field("containers"));
    containers.checkInit(spec.field("initContainers"), spec.field("containers"));
    containers.checkEphemeral(spec.field("ephemeralContainers"), spec);
    ResourceRequirementRules.checkPod(spec, claims, options);
    checkHostNetwork(spec, options);
    requireOneOf(spec.field("restartPolicy"), "Always", "OnFailure", "Never");
    requireOneOf(
        spec.field("dnsPolicy"), "ClusterFirstWithHostNet", "ClusterFirst", "Default", "None");
    SelectorRules.checkLabels(spec.field("nodeSelector"));
    SecurityContextRules.checkPod(spec, options);
    spec.field("affinity")
        .checkUnlessKnownValid(affinity -> AffinityRules.check(affinity, options));
    DnsRules.checkConfig(spec.field("dnsConfig"), spec.field("dnsPolicy").is("None"));
    checkGates(spec);
    spec.field("topologySpreadConstraints")
        .checkUnlessKnownValid(constraints -> TopologySpreadRules.check(constraints, options));
    WindowsRules.checkHostProcesses(spec);
    if (!hostUsers) {
      checkUserNamespace(spec, options);
    }
    checkHostnameOverride(spec);
    checkPodNetwork(spec);
    checkNamesAndDeadline(spec);
    checkScheduling(spec, options);
    if (spec.field("overhead").isPresent()) {
      ResourceRequirementRules.checkOverhead(spec.field("overhead"), options);
    }
    WindowsRules.checkOperatingSystem(spec);
    checkSchedulingGroup(spec.field("schedulingGroup"));
    EnvironmentRules.checkFileVolumes(spec);
  }

  private static void requireOneOf(ValidatedField field, String... supported) {
    field.checkRequiredEnum(List.of(supported));
  }

  private static void checkHostNetwork(ValidatedField spec, PodValidationOptions options) {
    if (!spec.field("hostNetwork").isTrue()) {
      return;
    }
    for (ValidatedField container : spec.field("containers").items()) {
      for (ValidatedField port : container.field("ports").items()) {
        long hostPort = port.field("hostPort").integer().orElse(0);
        if ((options.isPod() || hostPort != 0)
            && hostPort != port.field("containerPort").integer().orElse(0)) {
          port.field("hostPort")
              .reportInvalid(
                  "must match `containerPort` when `hostNetwork` is true", Long.toString(hostPort));
        }
      }
    }
  }

  private static void checkGates(ValidatedField spec) {
    for (ValidatedField gate : spec.field("readinessGates").items()) {
      SelectorRules.checkKey(gate.field("conditionType"));
    }
    Set<String> seen = new HashSet<>();
    for (ValidatedField gate : spec.field("schedulingGates").items()) {
      ValidatedField name = gate.field("name").withPath(gate.path());
      SelectorRules.checkKey(name);
      name.requireUnique(seen);
    }
  }

  /// Validates a pod with its own user namespace, which cannot share other namespaces with the
  /// host.
  private static void checkUserNamespace(ValidatedField spec, PodValidationOptions options) {
    String why = "when `hostUsers` is false";
    if (!options.allowHostNetwork() && spec.field("hostNetwork").isTrue()) {
      spec.field("hostNetwork").reportForbidden(why);
    }
    for (String name : List.of("PID", "IPC")) {
      if (spec.field("host" + name).isTrue()) {
        spec.field("Host" + name).reportForbidden(why); // Upstream's spelling.
      }
    }
    if (!options.allowBlockDevices()) {
      for (ValidatedField container : Containers.all(spec)) {
        container.field("volumeDevices").forbidIfNotEmpty(why);
      }
    }
  }

  private static void checkHostnameOverride(ValidatedField spec) {
    ValidatedField override = spec.field("hostnameOverride");
    if (!override.isPresent()) {
      return;
    }
    if (spec.field("setHostnameAsFQDN").isTrue()) {
      override.reportForbidden("may not be specified when setHostnameAsFQDN is true");
    }
    if (spec.field("hostNetwork").isTrue()) {
      override.reportForbidden("may not be specified when hostNetwork is true");
    }
    override.requireMaxLength(MAX_HOSTNAME_OVERRIDE_LENGTH);
    override.check(NameRules::dnsSubdomain);
  }

  private static void checkPodNetwork(ValidatedField spec) {
    ValidatedField network = spec.field("podNetwork");
    network.forbidIfPresent("the NetworkIsolatedPods feature gate is disabled");
    if (spec.field("hostNetwork").isTrue()) {
      network.forbidIfPresent("may not be set when hostNetwork is true");
    }
  }

  private static void checkNamesAndDeadline(ValidatedField spec) {
    for (String name : List.of("serviceAccountName", "nodeName")) {
      spec.field(name).checkIfNotEmpty(NameRules::dnsSubdomain);
    }
    spec.field("activeDeadlineSeconds").requireBetween(1, Integer.MAX_VALUE);
    for (String name : List.of("hostname", "subdomain")) {
      spec.field(name).checkIfNotEmpty(NameRules::dnsLabel);
    }
  }

  private static void checkScheduling(ValidatedField spec, PodValidationOptions options) {
    spec.field("tolerations")
        .checkUnlessKnownValid(
            tolerations -> TolerationRules.check(tolerations, options.allowLtAndGtTolerations()));
    DnsRules.checkHostAliases(spec.field("hostAliases"));
    spec.field("priorityClassName").checkIfNotEmpty(NameRules::dnsSubdomain);
    spec.field("runtimeClassName").checkIfPresent(NameRules::dnsSubdomain);
    if (spec.field("preemptionPolicy").isPresent()) {
      requireOneOf(spec.field("preemptionPolicy"), "PreemptLowerPriority", "Never");
    }
  }

  private static void checkSchedulingGroup(ValidatedField group) {
    ValidatedField name = group.field("podGroupName");
    if (group.isPresent() && !name.isPresent()) {
      name.reportInvalid("must specify one of: `podGroupName`");
    }
    name.checkIfPresent(NameRules::dnsSubdomain);
  }
}
