package io.binnacle.admission.serviceaccount;

import io.binnacle.views.core.v1.ConfigMapProjection;
import io.binnacle.views.core.v1.Container;
import io.binnacle.views.core.v1.DownwardAPIVolumeFile;
import io.binnacle.views.core.v1.KeyToPath;
import io.binnacle.views.core.v1.PodSpec;
import io.binnacle.views.core.v1.ProjectedVolumeSource;
import io.binnacle.views.core.v1.ServiceAccountTokenProjection;
import io.binnacle.views.core.v1.Volume;
import io.binnacle.views.core.v1.VolumeMount;
import io.binnacle.views.core.v1.VolumeProjection;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/// The projected volume with the service account's token, the cluster's CA certificate and the
/// namespace. Pure, except for random names.
final class TokenVolume {
  private static final String PREFIX = "kube-api-access-";
  private static final String PATH = "/var/run/secrets/kubernetes.io/serviceaccount";

  /// The letters and digits of Kubernetes' generated names, which cannot form words.
  private static final String SUFFIX_LETTERS = "bcdfghjklmnpqrstvwxz2456789";

  private static final int SUFFIX_LENGTH = 5;

  /// One hour and seven seconds: the server recognizes the tokens of this volume by this
  /// expiration.
  private static final long EXPIRATION_SECONDS = 3_607;

  /// The file mode 0644.
  private static final int FILE_MODE = 420;

  private static final ProjectedVolumeSource SOURCE = projectedSource();

  private TokenVolume() {}

  /// Adds the volume to a pod, and mounts it in all containers that have no volume at its path.
  static PodSpec addTo(PodSpec spec, RandomGenerator random) {
    Optional<Volume> existing = spec.volumes().find(volume -> volume.name().startsWith(PREFIX));
    String name = existing.map(Volume::name).orElseGet(() -> PREFIX + suffix(random));
    if (!spec.initContainers().anyMatch(TokenVolume::lacksMount)
        && !spec.containers().anyMatch(TokenVolume::lacksMount)) {
      return spec;
    }
    VolumeMount mount = new VolumeMount().withName(name).withReadOnly(true).withMountPath(PATH);
    UnaryOperator<Container> withMount =
        each -> lacksMount(each) ? each.withVolumeMounts(each.volumeMounts().plus(mount)) : each;
    PodSpec mounted =
        spec.withInitContainers(spec.initContainers().map(withMount))
            .withContainers(spec.containers().map(withMount));
    return existing.isPresent()
        ? mounted
        : mounted.withVolumes(
            spec.volumes().plus(new Volume().withName(name).withProjected(SOURCE)));
  }

  /// Whether the pod has a volume with a service account token.
  static boolean projectsToken(PodSpec spec) {
    return spec.volumes().stream()
        .flatMap(volume -> volume.projected().sources().stream())
        .anyMatch(source -> source.serviceAccountToken().isPresent());
  }

  private static boolean lacksMount(Container container) {
    return !container.volumeMounts().anyMatch(mount -> mount.mountPath().equals(PATH));
  }

  private static ProjectedVolumeSource projectedSource() {
    var token =
        new ServiceAccountTokenProjection()
            .withExpirationSeconds(EXPIRATION_SECONDS)
            .withPath("token");
    var ca =
        new ConfigMapProjection()
            .withName("kube-root-ca.crt")
            .withItems(List.of(new KeyToPath().withKey("ca.crt").withPath("ca.crt")));
    var namespace =
        new DownwardAPIVolumeFile()
            .withPath("namespace")
            .withFieldRef(field -> field.withApiVersion("v1").withFieldPath("metadata.namespace"));
    return new ProjectedVolumeSource()
        .withSources(
            List.of(
                new VolumeProjection().withServiceAccountToken(token),
                new VolumeProjection().withConfigMap(ca),
                new VolumeProjection().withDownwardAPI(api -> api.withItems(List.of(namespace)))))
        .withDefaultMode(FILE_MODE);
  }

  private static String suffix(RandomGenerator random) {
    StringBuilder suffix = new StringBuilder();
    for (int i = 0; i < SUFFIX_LENGTH; i++) {
      suffix.append(SUFFIX_LETTERS.charAt(random.nextInt(SUFFIX_LETTERS.length())));
    }
    return suffix.toString();
  }
}
