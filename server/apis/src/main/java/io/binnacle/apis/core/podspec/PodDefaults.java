package io.binnacle.apis.core.podspec;

import static io.binnacle.apis.defaults.ListItems.mapObjects;
import static io.binnacle.apis.defaults.ListItems.mapObjectsAt;
import static io.binnacle.apis.defaults.MissingFields.isZero;
import static io.binnacle.apis.defaults.TypeDefault.computed;
import static io.binnacle.apis.defaults.TypeDefault.constant;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apis.defaults.MissingFields;
import io.binnacle.apis.defaults.TypeDefault;
import io.binnacle.apis.validation.ResourceRules;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The defaults of pods, pod templates, containers and pod volumes.
public final class PodDefaults {
  private static final List<String> CONTAINER_LISTS = List.of("containers", "initContainers");

  private static final List<String[]> HTTP_ACTIONS =
      Stream.of(
              "livenessProbe",
              "readinessProbe",
              "startupProbe",
              "lifecycle.postStart",
              "lifecycle.preStop")
          .map(handler -> (handler + ".httpGet").split("\\.", -1))
          .toList();

  private PodDefaults() {}

  public static List<TypeDefault> all(KubernetesFeatures features) {
    return List.of(
        constant("core.v1.Container", "terminationMessagePath", "/dev/termination-log"),
        constant("core.v1.Container", "terminationMessagePolicy", "File"),
        constant("core.v1.EphemeralContainer", "terminationMessagePath", "/dev/termination-log"),
        constant("core.v1.EphemeralContainer", "terminationMessagePolicy", "File"),
        constant("core.v1.ContainerPort", "protocol", "TCP"),
        constant("core.v1.Probe", "timeoutSeconds", 1),
        constant("core.v1.Probe", "periodSeconds", 10),
        constant("core.v1.Probe", "successThreshold", 1),
        constant("core.v1.Probe", "failureThreshold", 3),
        constant("core.v1.HTTPGetAction", "path", "/"),
        constant("core.v1.HTTPGetAction", "scheme", "HTTP"),
        constant("core.v1.GRPCAction", "service", ""),
        constant("core.v1.FileKeySelector", "optional", Value.of(false)),
        constant("core.v1.ObjectFieldSelector", "apiVersion", "v1"),
        constant("core.v1.PodSpec", "dnsPolicy", "ClusterFirst"),
        constant("core.v1.PodSpec", "restartPolicy", "Always"),
        constant("core.v1.PodSpec", "terminationGracePeriodSeconds", 30),
        constant("core.v1.PodSpec", "schedulerName", "default-scheduler"),
        constant("core.v1.PodSpec", "securityContext", ObjectValue.empty()),
        constant("core.v1.SecretVolumeSource", "defaultMode", 420),
        constant("core.v1.ConfigMapVolumeSource", "defaultMode", 420),
        constant("core.v1.DownwardAPIVolumeSource", "defaultMode", 420),
        constant("core.v1.ProjectedVolumeSource", "defaultMode", 420),
        constant("core.v1.ServiceAccountTokenProjection", "expirationSeconds", 3600),
        constant("core.v1.HostPathVolumeSource", "type", ""),
        constant("core.v1.ISCSIVolumeSource", "iscsiInterface", "default"),
        constant("core.v1.RBDVolumeSource", "pool", "rbd"),
        constant("core.v1.RBDVolumeSource", "user", "admin"),
        constant("core.v1.RBDVolumeSource", "keyring", "/etc/ceph/keyring"),
        constant("core.v1.AzureDiskVolumeSource", "cachingMode", "ReadWrite"),
        constant("core.v1.AzureDiskVolumeSource", "kind", "Shared"),
        constant("core.v1.AzureDiskVolumeSource", "fsType", "ext4"),
        constant("core.v1.AzureDiskVolumeSource", "readOnly", Value.of(false)),
        constant("core.v1.ScaleIOVolumeSource", "storageMode", "ThinProvisioned"),
        constant("core.v1.ScaleIOVolumeSource", "fsType", "xfs"),
        computed("core.v1.Container", PodDefaults::withPullPolicy),
        computed("core.v1.EphemeralContainer", PodDefaults::withPullPolicy),
        computed("core.v1.Volume", volume -> withVolumeDefaults(volume, features)),
        computed("core.v1.PodSpec", PodDefaults::withMatchingServiceAccounts),
        computed("core.v1.Pod", pod -> withPodDefaults(pod, features)),
        computed(
            "core.v1.PodTemplateSpec",
            template -> InitContainerAnnotations.afterDecoding(template, features)),
        computed("core.v1.PodStatus", PodDefaults::withMatchingPodIps));
  }

  private static ObjectValue withPullPolicy(ObjectValue container) {
    return isZero(container, "imagePullPolicy")
        ? container.with("imagePullPolicy", pullPolicy(container.text("image").orElse("")))
        : container;
  }

  /// Returns `Always` for images with the tag `latest` or with neither a tag nor a digest. Returns
  /// `IfNotPresent` for all others, including malformed names.
  private static Value pullPolicy(String name) {
    return Value.of(ImageNames.isLatest(name) ? "Always" : "IfNotPresent");
  }

  private static ObjectValue withVolumeDefaults(ObjectValue volume, KubernetesFeatures features) {
    if (volume.names().stream().allMatch("name"::equals)) {
      return volume.with("emptyDir", ObjectValue.empty());
    }
    Optional<ObjectValue> image = volume.object("image");
    return image.isPresent()
            && FeatureGate.IMAGE_VOLUME.isEnabledIn(features)
            && isZero(image.get(), "pullPolicy")
        ? volume.withAt(pullPolicy(image.get().text("reference").orElse("")), "image", "pullPolicy")
        : volume;
  }

  /// Keeps `serviceAccount` equal to `serviceAccountName`; the latter takes precedence.
  private static ObjectValue withMatchingServiceAccounts(ObjectValue spec) {
    Optional<String> newer = spec.text("serviceAccountName").filter(name -> !name.isEmpty());
    Optional<String> older = spec.text("serviceAccount").filter(name -> !name.isEmpty());
    if (newer.equals(older)) {
      return spec;
    }
    return newer.isPresent()
        ? spec.with("serviceAccount", Value.of(newer.get()))
        : spec.with("serviceAccountName", Value.of(older.orElse("")));
  }

  /// Sets the defaults that apply to pods but not to pod templates.
  private static ObjectValue withPodDefaults(ObjectValue pod, KubernetesFeatures features) {
    ObjectValue spec = pod.object("spec").orElse(ObjectValue.empty());
    for (String list : CONTAINER_LISTS) {
      if (!spec.items(list).isEmpty()) {
        spec =
            spec.with(
                list,
                mapObjects(
                    spec.items(list), container -> withRequestsFromLimits(container, features)));
      }
    }
    if (!FeatureGate.POD_LEVEL_RESOURCES_FIX_DEFAULTING.isEnabledIn(features)) {
      spec = PodLevelResources.completeBeforeAdmission(spec);
    }
    if (FeatureGate.H2C_CONTAINER_PROBE.isEnabledIn(features)) {
      for (String list : List.of("containers", "initContainers", "ephemeralContainers")) {
        spec = mapObjectsAt(spec, PodDefaults::withHttpProtocols, list);
      }
    }
    if (!spec.has("enableServiceLinks")) {
      spec = spec.with("enableServiceLinks", Value.of(true));
    }
    // Old objects can have a negative grace period: it becomes one second.
    if (spec.integer("terminationGracePeriodSeconds").orElse(0L) < 0) {
      spec = spec.with("terminationGracePeriodSeconds", Value.of(1));
    }
    return InitContainerAnnotations.afterDecoding(pod, features).with("spec", withHostPorts(spec));
  }

  private static ObjectValue withRequestsFromLimits(
      ObjectValue container, KubernetesFeatures features) {
    Optional<ObjectValue> limits = container.object("resources", "limits");
    if (limits.isEmpty() || limits.get().isEmpty()) {
      return container;
    }
    ObjectValue requests = container.object("resources", "requests").orElse(ObjectValue.empty());
    ObjectValue completed =
        MissingFields.add(
            requests, limits.get(), name -> !ResourceRules.isLimitOnly(name, features));
    return completed.isEmpty() ? container : container.withAt(completed, "resources", "requests");
  }

  private static ObjectValue withHttpProtocols(ObjectValue container) {
    ObjectValue result = container;
    for (String[] path : HTTP_ACTIONS) {
      Optional<ObjectValue> action = container.object(path).filter(get -> !get.has("protocol"));
      if (action.isPresent()) {
        result = result.withAt(action.get().with("protocol", Value.of("HTTP1")), path);
      }
    }
    return result;
  }

  /// Sets a missing `hostPort` to `containerPort` for pods on the host's network.
  private static ObjectValue withHostPorts(ObjectValue spec) {
    if (!spec.flag("hostNetwork")) {
      return spec;
    }
    ObjectValue result = spec;
    for (String list : CONTAINER_LISTS) {
      if (result.has(list)) {
        result =
            result.with(
                list, mapObjects(result.items(list), PodDefaults::withHostPortsInContainer));
      }
    }
    return result;
  }

  private static ObjectValue withHostPortsInContainer(ObjectValue container) {
    if (!container.has("ports")) {
      return container;
    }
    return container.with(
        "ports",
        mapObjects(
            container.items("ports"),
            port -> {
              Optional<Value> number = port.get("containerPort");
              return isZero(port, "hostPort") && number.isPresent()
                  ? port.with("hostPort", number.get())
                  : port;
            }));
  }

  /// Keeps `podIP` equal to the first item of `podIPs`; `podIP` takes precedence.
  private static ObjectValue withMatchingPodIps(ObjectValue status) {
    String single = status.text("podIP").orElse("");
    List<Value> all = status.items("podIPs");
    String first =
        !all.isEmpty() && all.getFirst() instanceof ObjectValue address
            ? address.text("ip").orElse("")
            : "";
    if (single.equals(first)) {
      return status;
    }
    return single.isEmpty()
        ? status.with("podIP", Value.of(first))
        : status.with("podIPs", ListValue.of(ObjectValue.of("ip", Value.of(single))));
  }
}
