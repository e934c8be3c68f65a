package io.binnacle.cli.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.cli.configuration.Configuration;
import io.binnacle.cli.configuration.Setting;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.server.options.ControllerOptions;
import io.binnacle.spi.SpiException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class ControllerSettingsTest {
  private static final PluginRegistry PLUGINS =
      PluginRegistry.load(ControllerSettingsTest.class.getClassLoader(), Optional.empty());

  @AfterAll
  static void close() {
    PLUGINS.close();
  }

  private static ControllerOptions select(Map<Setting, String> flags) throws SpiException {
    return ControllerSettings.of(Configuration.of(flags, Map.of(), Optional.empty()), PLUGINS);
  }

  private static List<String> names(List<ExtensionChoice> choices) {
    return choices.stream().map(ExtensionChoice::name).toList();
  }

  @Test
  void withoutFlagsAllRunOnNewStoresAlone() throws Exception {
    ControllerOptions selected = select(Map.of());
    assertThat(selected.enabled()).isEmpty();
    assertThat(names(selected.byDefault()))
        .contains("replicaset-controller", "serviceaccount-controller", "scheduler", "hollow-nodes")
        .doesNotContain("token-cleaner-controller");
    assertThat(names(selected.admissionByDefault())).containsExactly("service-account");
  }

  @Test
  void onlyTheDefaultHollowNodeYieldsToRealNodes() throws Exception {
    ExtensionChoice byDefault = select(Map.of()).byDefault().getLast();
    ExtensionChoice requested = select(Map.of(Setting.NODES, "1")).enabled().getLast();

    assertThat(byDefault.section().flag("yield-to-real-nodes")).isTrue();
    assertThat(requested.section().flag("yield-to-real-nodes")).isFalse();
  }

  @Test
  void aClusterNodeSimulatesNoNodes() throws Exception {
    ControllerOptions selected = select(Map.of(Setting.NAME, "a", Setting.INIT, "true"));
    assertThat(names(selected.byDefault())).contains("scheduler").doesNotContain("hollow-nodes");
  }

  @Test
  void anEphemeralServerRunsWhatIsAskedForAlone() throws Exception {
    assertThat(select(Map.of(Setting.EPHEMERAL, "true"))).isEqualTo(ControllerOptions.none());
    ControllerOptions selected =
        select(Map.of(Setting.EPHEMERAL, "true", Setting.CONTROLLERS, "replicaset"));
    assertThat(names(selected.enabled())).containsExactly("replicaset-controller");
    assertThat(selected.byDefault()).isEmpty();
  }

  @Test
  void controllersAreSelectedAsUpstreamDoes() throws Exception {
    assertThat(
            names(
                select(
                        Map.of(
                            Setting.CONTROLLERS,
                            "*,-replicaset,-namespace-controller,-selinux-warning-controller"))
                    .enabled()))
        .contains("replicationcontroller-controller")
        .doesNotContain("replicaset-controller");
    assertThat(select(Map.of(Setting.CONTROLLERS, "-*")).enabled()).isEmpty();
    assertThatThrownBy(() -> select(Map.of(Setting.CONTROLLERS, "*,replicaset-controler")))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContaining("is not in the list of known controllers")
        .hasMessageContaining("did you mean \"replicaset-controller\"?");
  }

  @Test
  void theSchedulerAndTheNodesHaveSwitchesOfTheirOwn() throws Exception {
    ControllerOptions selected =
        select(Map.of(Setting.CONTROLLERS, "-*", Setting.SCHEDULER, "true", Setting.NODES, "0"));
    assertThat(names(selected.enabled())).containsExactly("scheduler");
    assertThat(selected.byDefault()).isEmpty();
  }
}
