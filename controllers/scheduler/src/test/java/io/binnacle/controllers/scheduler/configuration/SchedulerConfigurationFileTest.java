package io.binnacle.controllers.scheduler.configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.PostOnlyClient;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.scheduler.FilterPlugin;
import io.binnacle.spi.scheduler.SchedulerPlugin;
import io.binnacle.spi.scheduler.SchedulerPluginRegistry;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SchedulerConfigurationFileTest {
  private static final String HEADER =
      "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n";

  private static final SchedulerExtensionServices SERVICES =
      services(KubernetesRelease.DEFAULT.defaults());

  private static SchedulerExtensionServices services(KubernetesFeatures features) {
    return new SchedulerExtensionServices(
        new OnePlugin(),
        _ ->
            (PostOnlyClient)
                (_, _, _) -> {
                  throw new AssertionError("validation must call no extender");
                },
        features);
  }

  /// Has the filter plugin `own-filter`, which takes no arguments.
  private record OnePlugin() implements SchedulerPluginRegistry {
    @Override
    public List<String> names() {
      return List.of("own-filter");
    }

    @Override
    public SchedulerPlugin create(String name, ObjectValue args) throws SpiException {
      if (!args.isEmpty()) {
        throw SpiException.misconfigured("unknown key");
      }
      return (FilterPlugin) (_, _) -> Optional.empty();
    }
  }

  private static List<String> notes(String fields) throws SpiException {
    return SchedulerConfigurationFile.parse("s.yaml", HEADER + fields, SERVICES).notes();
  }

  private static String withArguments(String plugin, String args) {
    return "profiles:\n- pluginConfig:\n  - name: %s\n    args: %s".formatted(plugin, args);
  }

  @Test
  void readsOnlyTheFirstDocumentAndNotesThat() throws Exception {
    assertThat(notes("---\nkind: ConfigMap"))
        .containsExactly(
            "s.yaml: everything after the first YAML document is ignored, as by kube-scheduler");
  }

  @Test
  void settingsThatTakeEffectNeedNoNote() throws Exception {
    assertThat(
            notes(
                """
                percentageOfNodesToScore: 50.0
                podMaxBackoffSeconds: 5
                extenders: [{urlPrefix: "http://a", filterVerb: f, httpTimeout: 1s}]
                profiles:
                - schedulerName: packing
                  plugins:
                    multiPoint:
                      disabled: [{name: "*"}]
                      enabled: [{name: PrioritySort}, {name: DefaultBinder}, {name: NodeResourcesFit}]
                    filter: {enabled: [{name: own-filter}]}
                    reserve: {}
                    preScore: {disabled: [{name: "*"}]}
                    score: {disabled: [{name: "*"}]}
                  pluginConfig:
                  - {name: NodeResourcesBalancedAllocation, args: {resources: [{name: cpu}]}}
                  - {name: DefaultPreemption, args: {minCandidateNodesAbsolute: 100}}
                  - {name: InterPodAffinity, args: {ignorePreferredTermsOfExistingPods: true}}
                  - name: NodeResourcesFit
                    args: {kind: NodeResourcesFitArgs, ignoredResources: [example.com/a]}
                """))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          clientConnection: {kubeconfig: /etc/a, qps: 0.5}                        | clientConnection
          leaderElection: {leaderElect: false, resourceLock: endpoints}           | leaderElection
          parallelism: 32                                                         | parallelism
          profiles: [{pluginConfig: [{name: own-filter}]}] | profiles[0].pluginConfig[0]
          profiles: [{plugins: {filter: {disabled: [{name: EBSLimits}]}}}]        | profiles[0].plugins.filter.disabled[0]
          profiles: [{pluginConfig: [{name: Own, args: {a: 1}}]}]                 | profiles[0].pluginConfig[0]
          """)
  void settingsWithoutEffectGetANote(String fields, String path) throws Exception {
    assertThat(notes(fields))
        .singleElement()
        .asString()
        .startsWith("s.yaml:3: " + path + ": ignored");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          profiles: {schedulerName: a}                                       | profiles: must be a list
          percentageOfNodesToScore: 50%                                      | Invalid value: "50%": must be a 32-bit integer
          profiles: [{plugins: {score: {disable: [{name: ImageLocality}]}}}] | unknown field "disable"
          profiles: [{plugins: {score: {disabled: [ImageLocality]}}}]        | disabled[0]: must be a map
          profiles: [{plugins: {score: {enabled: [{name: NodeAffinity, weight: "2"}]}}}] | weight: Invalid value: "2"
          profiles: [{plugins: {score: {enabled: [{name: NodePorts}]}}}]     | "NodePorts" does not extend score
          profiles: [{plugins: {filter: {enabled: [{name: NodeName}, {name: NodeName}]}}}] | enabled[1]: Duplicate value
          profiles: [{plugins: {multiPoint: {disabled: [{name: "*"}]}}}]     | a queueSort plugin is required
          profiles: [{schedulerName: a}, {}]                                 | profiles[1].schedulerName: Required value
          profiles: [{plugins: {preScore: {disabled: [{name: "*"}]}}}]       | preScore: is not supported
          profiles: [{plugins: {preBind: {disabled: [{name: VolumeBinding}]}}}] | VolumeBinding runs at preBind only if it runs at filter
          profiles: [{plugins: {multiPoint: {enabled: [{name: GangScheduling}]}}}] | only the feature gate GenericWorkload
          profiles: [{plugins: {multiPoint: {enabled: [{name: PodGroupPodsCount}]}}}] | is not implemented
          profiles: [{plugins: {score: {enabled: [{name: ImageLocality, weight: -1}]}}}] | a negative weight is not supported
          profiles: [{pluginConfig: [{name: DefaultPreemption, args: {minCandidateNodesAbsolute: 5}}]}] | only the default, 100, is supported
          """)
  void mistakesAndUnsupportedPlacementSettingsPreventStartup(String fields, String error) {
    assertThatThrownBy(() -> notes(fields))
        .hasMessageStartingWith("s.yaml:3: ")
        .hasMessageContaining(error);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          NodeResourcesFit  | {scoringStrategy: {type: MostAllocated, resource: []}} | unknown field "resource"
          NodeResourcesFit  | {scoringStrategy: {type: MostAllocated, resources: [{name: cpu, weight: 1000}]}} | not in valid range [0, 100]
          NodeResourcesFit  | {scoringStrategy: {resources: []}} | type: Unsupported value: ""
          NodeResourcesFit  | {scoringStrategy: {type: RequestedToCapacityRatio, requestedToCapacityRatio: {shape: [{utilization: 9}, {utilization: 1}]}}} | must be sorted
          NodeResourcesFit  | {ignoredResourceGroups: [a/b]} | can't contain '/'
          InterPodAffinity  | {hardPodAffinityWeight: 101} | not in valid range [0, 100]
          InterPodAffinity  | {kind: NodeAffinityArgs} | kind: Unsupported value
          PodTopologySpread | {defaultingType: List, defaultConstraints: [{maxSkew: 1, topologyKey: a, whenUnsatisfiable: scheduleAnyway}]} | Unsupported value: "scheduleAnyway"
          PodTopologySpread | {defaultConstraints: [{maxSkew: 1, topologyKey: a, whenUnsatisfiable: ScheduleAnyway}]} | must be List
          NodeAffinity      | {addedAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: a, operator: In}]}]}}} | must not be empty
          """)
  void mistakesInArgumentsPreventStartup(String plugin, String args, String error) {
    assertThatThrownBy(() -> notes(withArguments(plugin, args)))
        .hasMessageStartingWith("s.yaml:6: profiles[0].pluginConfig[0].args.")
        .hasMessageContaining(error);
  }

  @Test
  void anOldVersionPreventsStartup() {
    assertThatThrownBy(
            () ->
                SchedulerConfigurationFile.parse(
                    "s.yaml", HEADER.replace("v1", "v1beta1"), SERVICES))
        .hasMessageStartingWith("s.yaml:1: apiVersion: Unsupported value");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          extenders: [{urlprefix: a}] | unknown field "urlprefix"
          extenders: [{prioritizeVerb: p}] | weight: Invalid value: 0: must have a positive weight applied to it
          extenders: [{bindVerb: a}, {bindVerb: b}] | "found 2 extenders implementing bind": only one extender can implement bind
          extenders: [{managedResources: [{name: cpu}]}] | "cpu": is an invalid extended resource name
          extenders: [{managedResources: [{name: a.io/b}]}, {managedResources: [{name: a.io/b}]}] | duplicate extender managed resource name
          extenders: [{tlsConfig: {insecure: true, caData: YQ==}}] | with the insecure flag is not allowed
          extenders: [{tlsConfig: {caData: "%"}}] | caData is not base64
          extenders: [{tlsConfig: {caFile: no-such-ca.crt}}] | no-such-ca.crt
          profiles: [{plugins: {score: {enabled: [{name: own-filter}]}}}] | plugin "own-filter" does not extend score
          profiles: [{plugins: {filter: {enabled: [{name: own-filter}]}}, pluginConfig: [{name: own-filter, args: {a: 1}}]}] | initializing plugin "own-filter": unknown key
          extenders: {urlPrefix: a}                                     | extenders: must be a list
          kind: KubeSchedulerConfiguration                              | kind: is specified twice
          percentageOfNodesToScore: 101                                 | not in valid range [0, 100]
          parallelism: 0                                                | not in valid range [1, inf)
          podInitialBackoffSeconds: 11                                  | must be greater than or equal to
          leaderElection: {leaseDuration: 15}                           | must be a duration
          leaderElection: {leaseDuration: 5s}                           | must be greater than renewDeadline
          profiles: [{scheduler: a}]                                    | unknown field "scheduler"
          profiles: [{schedulerName: a}, {schedulerName: a}]            | profiles[1]: Duplicate value: "a"
          profiles: [{plugins: {postFilter: {enabled: [{name: Own}]}}}] | plugin "Own" does not exist
          profiles: [{plugins: {bind: {disabled: [{name: "*"}]}}}]      | a bind plugin is required
          """)
  void otherMistakesPreventStartup(String fields, String error) {
    assertThatThrownBy(() -> notes(fields))
        .isInstanceOf(SpiException.class)
        .hasMessageStartingWith("s.yaml:3: ")
        .hasMessageContaining(error);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          pluginConfig: [{name: VolumeBinding, args: {shape: [{score: 1}]}}] | requires the feature gate
          plugins: {preFilter: {enabled: [{name: NodeName}]}}                | does not extend preFilter
          plugins: {podGroupPostFilter: {}}                                  | unknown field
          """)
  void someSettingsAreValidOnlySince137(String profile, String error) {
    String fields = "profiles: [{%s}]".formatted(profile);
    assertThat(errors(fields, KubernetesRelease.of("1.36").defaults())).contains(error);
    assertThat(errors(fields, KubernetesRelease.of("1.37").defaults())).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1.34 | 1.35 | plugins: {score: {enabled: [{name: DynamicResources}]}}             | does not extend score
          1.34 | 1.35 | plugins: {filter: {enabled: [{name: NodeDeclaredFeatures}]}}        | does not exist
          1.35 | 1.36 | pluginConfig: [{name: DynamicResources, args: {bindingTimeout: 1m}}] | DRADeviceBindingConditions
          """)
  void olderVersionsRejectNewerSettings(String older, String newer, String profile, String error) {
    String fields = "profiles: [{%s}]".formatted(profile);
    assertThat(errors(fields, KubernetesRelease.of(older).defaults())).contains(error);
    assertThat(errors(fields, KubernetesRelease.of(newer).defaults())).isEmpty();
  }

  @Test
  void aPluginOfAnAlphaFeatureIsKnownOnlyInItsVersions() {
    String fields = "profiles: [{plugins: {filter: {enabled: [{name: DeferredPodScheduling}]}}}]";
    assertThat(errors(fields, KubernetesRelease.of("1.36").defaults())).contains("does not exist");
    assertThat(errors(fields, KubernetesRelease.of("1.37").defaults()))
        .contains("only the feature gate");
  }

  @Test
  void theShapeOfVolumeBindingIsValidated() {
    String fields = withArguments("VolumeBinding", "{shape: [{score: 11}]}");
    assertThat(errors(fields, KubernetesRelease.of("1.37").defaults()))
        .contains("args.shape[0].score");
  }

  private static String errors(String fields, KubernetesFeatures features) {
    try {
      SchedulerConfigurationFile.parse("s.yaml", HEADER + fields, services(features));
      return "";
    } catch (SpiException e) {
      return String.valueOf(e.getMessage());
    }
  }

  @Test
  void acceptsTheDefaultPluginsOf138ButNotTheirRemoval() throws Exception {
    SchedulerExtensionServices services = services(KubernetesRelease.of("1.38").defaults());
    String profile =
        HEADER
            + """
            profiles:
            - plugins:
                multiPoint: {%s: [name: DeferredPodScheduling]}
                placementFeasible: {}
                reserve: {disabled: [name: DefaultPreemption]}
            """;

    assertThat(
            SchedulerConfigurationFile.parse("s.yaml", profile.formatted("enabled"), services)
                .notes())
        .isEmpty();
    assertThatThrownBy(
            () ->
                SchedulerConfigurationFile.parse("s.yaml", profile.formatted("disabled"), services))
        .hasMessageContaining("only the feature gate InPlacePodVerticalScalingSchedulerPreemption");
  }
}
