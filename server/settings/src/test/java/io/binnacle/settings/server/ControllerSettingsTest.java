package io.binnacle.settings.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.kernel.plugin.PluginSections;
import io.binnacle.server.options.ControllerOptions;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.ConfigurationFile;
import io.binnacle.settings.Setting;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ControllerSettingsTest {
  private static final String STORAGE = "default-storage-class-controller";
  private static final String METRICS = "hollow-metrics-controller";
  private static final String INGRESS = "hollow-ingress-controller";
  private static final PluginRegistry PLUGINS =
      PluginRegistry.load(
          ControllerSettingsTest.class.getClassLoader(), Optional.empty(), PluginSections.NONE);

  @AfterAll
  static void close() {
    PLUGINS.close();
  }

  private static ControllerOptions select(Map<Setting<?>, String> flags) throws SpiException {
    return ControllerSettings.of(Configuration.of(flags, Map.of(), Optional.empty()), PLUGINS);
  }

  private static List<String> names(List<ExtensionChoice> choices) {
    return choices.stream().map(ExtensionChoice::name).toList();
  }

  @Test
  void withoutFlagsAllDefaultControllersRun() throws Exception {
    ControllerOptions selected = select(Map.of());
    assertThat(names(selected.enabled()))
        .contains("replicaset-controller", "serviceaccount-controller", "scheduler", "hollow-nodes")
        .doesNotContain("token-cleaner-controller");
    assertThat(selected.impliedFlags())
        .containsExactly("--controllers='*'", "--scheduler", "--nodes=1");
    assertThat(select(Map.of(Setting.CONTROLLERS, "*", Setting.NODES, "0")).impliedFlags())
        .containsExactly("--scheduler");
  }

  @Test
  void everyServerRestrictsKubeletsAndGivesPodsTokens() throws Exception {
    EnabledExtensions extensions =
        EnabledExtensions.of(Configuration.of(Map.of(), Map.of(), Optional.empty()));

    assertThat(names(extensions.authorizers())).containsExactly("node", "rbac");
    assertThat(names(extensions.admission())).contains("node-restriction", "service-account");
  }

  @Test
  void onlyTheDefaultHollowNodeYieldsToRealNodes() throws Exception {
    ExtensionChoice byDefault = select(Map.of()).enabled().getLast();
    ExtensionChoice requested = select(Map.of(Setting.NODES, "1")).enabled().getLast();

    assertThat(byDefault.section().flag("yield-to-real-nodes")).isTrue();
    assertThat(requested.section().flag("yield-to-real-nodes")).isFalse();
  }

  private static List<ExtensionChoice> enabled(Map<Setting<?>, String> flags) throws SpiException {
    return select(flags).enabled();
  }

  private static List<ObjectValue> hollowNodes(List<ExtensionChoice> choices) {
    return choices.stream()
        .filter(choice -> choice.name().equals("hollow-nodes"))
        .map(ExtensionChoice::section)
        .toList();
  }

  @Test
  void onlyDevWithoutADumpSimulatesStorageMetricsIngressesAndCommands() throws Exception {
    ControllerOptions dev = select(Map.of(Setting.NODES, "3"));

    assertThat(names(dev.enabled())).contains(STORAGE, METRICS, INGRESS);
    assertThat(hollowNodes(dev.enabled())).singleElement().matches(it -> it.flag("run-commands"));
    for (List<ExtensionChoice> other :
        List.of(
            dev.forDump().orElseThrow(),
            enabled(Map.of(Setting.EPHEMERAL, "true", Setting.NODES, "1")),
            enabled(Map.of(Setting.NAME, "a", Setting.NODES, "1")))) {
      assertThat(names(other)).doesNotContain(STORAGE, METRICS, INGRESS);
      assertThat(hollowNodes(other)).singleElement().matches(it -> !it.has("run-commands"));
    }
    assertThat(names(enabled(Map.of(Setting.NODES, "0")))).doesNotContain(STORAGE, METRICS);
  }

  @Test
  void onlyThePodsOfADumpIgnoreMissingReferences() throws Exception {
    for (ControllerOptions options :
        List.of(
            select(Map.of(Setting.NODES, "3")),
            select(Map.of(Setting.EPHEMERAL, "true", Setting.NODES, "1")))) {
      assertThat(hollowNodes(options.enabled()))
          .singleElement()
          .matches(it -> !it.has("require-references"));
      assertThat(hollowNodes(options.forDump().orElseThrow()))
          .singleElement()
          .matches(it -> it.has("require-references") && !it.flag("require-references"));
    }
  }

  @Test
  void theConfigurationFileOverridesWhatDevSimulates() throws Exception {
    ObjectValue content =
        ObjectValue.empty().withAt(Value.of(false), "controllers", "hollow-nodes", "run-commands");
    Configuration configuration =
        Configuration.of(
            Map.of(), Map.of(), Optional.of(ConfigurationFile.of("binnacle.yaml", content)));

    assertThat(hollowNodes(ControllerSettings.of(configuration, PLUGINS).enabled()))
        .singleElement()
        .matches(it -> !it.flag("run-commands"));
  }

  @Test
  void storageAndMetricsAreSelectedLikeOtherControllers() throws Exception {
    assertThat(names(enabled(Map.of(Setting.CONTROLLERS, "*,-" + METRICS))))
        .contains(STORAGE)
        .doesNotContain(METRICS);
    assertThat(names(enabled(Map.of(Setting.CONTROLLERS, "replicaset"))))
        .doesNotContain(STORAGE, METRICS);
    assertThat(names(enabled(Map.of(Setting.CONTROLLERS, "*," + METRICS))))
        .containsOnlyOnce(METRICS);
    assertThat(names(enabled(Map.of(Setting.EPHEMERAL, "true", Setting.CONTROLLERS, STORAGE))))
        .containsExactly(STORAGE);
  }

  @ParameterizedTest
  @CsvSource({"'', '', true", "'', 0, false", "a, '', false", "a, 3, true"})
  void volumesAndAddressesAreSimulatedOnlyWithHollowNodes(
      String name, String nodes, boolean isSimulated) throws Exception {
    Map<Setting<?>, String> flags = new HashMap<>(Map.of(Setting.NAME, name, Setting.NODES, nodes));
    flags.values().removeIf(String::isEmpty);
    Map<String, ObjectValue> sections =
        enabled(flags).stream()
            .collect(Collectors.toMap(ExtensionChoice::name, ExtensionChoice::section));

    assertThat(sections.containsKey("service-lb-controller")).isEqualTo(isSimulated);
    assertThat(sections)
        .containsEntry(
            "persistentvolume-binder-controller",
            ObjectValue.of("simulated-volumes", Value.of(isSimulated)))
        .containsEntry(
            "simulation-cleanup-controller",
            ObjectValue.of("wait-for-real-node", Value.of(isSimulated))
                .with("only-hollow-nodes", Value.of(isSimulated)));
  }

  @Test
  void aClusterNodeSimulatesNoNodes() throws Exception {
    ControllerOptions selected = select(Map.of(Setting.NAME, "a", Setting.INIT, "true"));
    assertThat(names(selected.enabled())).contains("scheduler").doesNotContain("hollow-nodes");
  }

  @Test
  void anEphemeralServerRunsOnlySelectedControllers() throws Exception {
    assertThat(select(Map.of(Setting.EPHEMERAL, "true"))).isEqualTo(ControllerOptions.none());
    ControllerOptions selected =
        select(Map.of(Setting.EPHEMERAL, "true", Setting.CONTROLLERS, "replicaset"));
    assertThat(names(selected.enabled())).containsExactly("replicaset-controller");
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
    assertThat(names(enabled(Map.of(Setting.CONTROLLERS, "-*"))))
        .containsExactly("scheduler", "hollow-nodes");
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
  }

  @ParameterizedTest
  @CsvSource({"10.1.0.0/24, true", "192.0.2.0/25, false"})
  void aRoutedPoolIsServedWithoutHollowNodes(String pool, boolean isServed) throws Exception {
    ObjectValue content =
        ObjectValue.empty()
            .withAt(Value.of(pool), "controllers", "service-lb-controller", "address-pool");
    Configuration configuration =
        Configuration.of(
            Map.of(Setting.NODES, "0"), Map.of(), Optional.of(ConfigurationFile.of("f", content)));

    assertThat(
            names(ControllerSettings.of(configuration, PLUGINS).enabled())
                .contains("service-lb-controller"))
        .isEqualTo(isServed);
  }
}
