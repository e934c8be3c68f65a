package io.binnacle.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.hollownode.reference.ContainerInputs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Where the volumes of a container can and cannot appear.
class VolumesTest {
  @TempDir private Path directory;

  private VolumeDirectory volumesWith(String mountPoint, String file) throws IOException {
    VolumeDirectory volumes = new VolumeDirectory(directory.resolve("volumes"));
    volumes.update(new ContainerInputs.Mounts(Set.of(mountPoint), Map.of(file, new byte[] {'x'})));
    return volumes;
  }

  @ParameterizedTest
  @CsvSource({
    "/var/run/secrets/kubernetes.io/serviceaccount, true",
    "/tmp/k8s-webhook-server/serving-certs, true",
    "/etc/binnacle-test-webhook/certs, true",
    "/etcetera, true",
    "'', false",
    "/etc, false",
    "/tmp, false",
    "/var/lib, false",
    "/usr/bin, false",
    "/usr/lib/new, false",
    "/usr/local/bin/new, false",
    "/etc/ld.so.conf.d, false",
    "/etc/profile.d, false",
    "/node_modules/new, false",
    "/.cargo, false",
    "/dev/new, false"
  })
  void onlyNewDirectoriesWithoutCodeAreMounted(String mountPoint, boolean isMounted)
      throws IOException {
    MountPlan plan = MountPlan.of(volumesWith(mountPoint, mountPoint + "/file"), directory);

    assertThat(plan.mounted().contains(mountPoint)).isEqualTo(isMounted);
    assertThat(plan.mounts()).hasSize(isMounted ? 1 : 0);
  }

  @Test
  void noFileIsAddedToADirectoryOfTheMachine() throws IOException {
    assertThat(MountPlan.of(volumesWith("/etc/new.conf", "/etc/new.conf"), directory).mounts())
        .isEmpty();
  }

  @Test
  void nothingIsAddedToTheWorkingDirectory() throws IOException {
    assertThat(MountPlan.of(volumesWith("/kopf", "/kopf/__main__.py"), Path.of("/")).mounts())
        .isEmpty();
  }

  @Test
  void aPathCannotLeaveThePrivateDirectory() throws IOException {
    VolumeDirectory volumes = volumesWith("/../a", "/a/../../file");

    assertThat(directory.toFile().list()).containsExactly("volumes");
    assertThat(volumes.root().resolve("file")).hasContent("x");
  }

  @Test
  void anUpdateRemovesOnlyItsOwnFiles() throws IOException {
    VolumeDirectory volumes = volumesWith("/a", "/a/key");
    Files.writeString(volumes.resolve("/a/of-the-program"), "");

    volumes.update(new ContainerInputs.Mounts(Set.of("/a"), Map.of()));

    assertThat(volumes.resolve("/a").toFile().list()).containsExactly("of-the-program");
  }
}
