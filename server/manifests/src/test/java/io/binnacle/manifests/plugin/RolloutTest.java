package io.binnacle.manifests.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.cluster.release.PluginBuild;
import io.binnacle.cluster.release.ServerVersions;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RolloutTest {

  /// @param builds each is `VERSION/CHECKSUM`, `-` for a server without the plugin, or `?` for one
  ///   that has not registered yet; the first is this server's
  private static Rollout rollout(String builds) {
    List<ServerVersions.Server> servers = new ArrayList<>();
    for (String build : builds.split(" ", -1)) {
      String[] parts = build.split("/", -1);
      servers.add(
          new ServerVersions.Server(
              "s" + servers.size(),
              Optional.of("1.36").filter(_ -> !build.equals("?")),
              /* isRunning= */ true,
              ObjectValue.empty(),
              parts.length == 1 ? Map.of() : Map.of("p", new PluginBuild(parts[0], parts[1]))));
    }
    return new Rollout("p", Objects.requireNonNull(servers.getFirst().plugins().get("p")), servers);
  }

  @ParameterizedTest
  @CsvSource({
    "'', 1/a - -, true, false",
    "'', 2/a 1/b, true, false",
    "'', 1/b 2/a, false, false",
    "'', 1/a ?, false, false",
    "1, 1/a 2/b, true, false",
    "1, 1/a 1/b, true, false",
    "1, 1/a 1/a, true, true",
    "1.9, 1.10/a 1.9/b, false, false",
    "1.9, 1.10/a -, false, false",
    "1.9, 1.10/a 1.10/b, true, true",
    "1.0-SNAPSHOT, v1.0/a, true, true",
    "1.10, 1.9/a 1.9/a, false, false",
    "1.0, 1.0-SNAPSHOT/a, false, false",
    "f00d, beef/a, false, false"
  })
  void aServerWritesOnlyWhatNoOtherWouldUndo(
      String recorded, String builds, boolean mayCreate, boolean mayChange) {
    Rollout rollout = rollout(builds);
    boolean mayWrite = rollout.hold(PluginRecord.EMPTY.with(recorded, List.of())).isEmpty();

    assertThat(mayWrite).isEqualTo(mayCreate);
    assertThat(mayWrite && rollout.holdOfChange(recorded.equals(rollout.own().version())).isEmpty())
        .isEqualTo(mayChange);
  }

  @ParameterizedTest
  @CsvSource({"2/a 1/b, false", "1/b 2/a, false", "1/b 1/b, true"})
  void aReinstallationWaitsUntilAllServersHaveOneVersion(String builds, boolean mayWrite) {
    PluginRecord.Item item =
        new PluginRecord.Item("", "v1", "configmaps", "a", "b", /* fromManifest= */ true);

    assertThat(
            rollout(builds)
                .hold(PluginRecord.EMPTY.with("2", List.of(item)).forReinstallation())
                .isEmpty())
        .isEqualTo(mayWrite);
  }
}
