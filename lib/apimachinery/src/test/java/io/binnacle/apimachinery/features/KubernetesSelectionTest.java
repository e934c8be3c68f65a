package io.binnacle.apimachinery.features;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesFeatures;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KubernetesSelectionTest {
  private static final KubernetesRelease V137 = KubernetesRelease.of("1.37");

  private final List<String> warnings = new ArrayList<>();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1.36 | HPAScaleToZero=true | HPAScaleToZero
          1.36 | kube: HPAScaleToZero = T | HPAScaleToZero
          1.36 | HPAScaleToZero=true,kube:HPAScaleToZero=false |
          1.36 | GenericWorkload=false,MutatingAdmissionPolicy=true,ImageVolume=1 |
          1.36 | ClusterTrustBundleProjection=true,ClusterTrustBundle=true | ClusterTrustBundle ClusterTrustBundleProjection
          1.36 | MemoryQoS=true | MemoryQoS
          1.36 | AllAlpha=false |
          1.37 | GenericWorkload=true | GenericWorkload
          1.37 | HPAScaleToZero=true |
          1.37 | HPAScaleToZero=false | HPAScaleToZero
          """)
  void setsGates(String version, String gates, String changed) throws SpiException {
    KubernetesRelease release = KubernetesRelease.of(version);

    Set<String> now = selection(gates, "").resolve(release, warnings::add).enabledGates();

    assertThat(release.gates().keySet())
        .filteredOn(gate -> now.contains(gate) != release.defaults().isEnabled(gate))
        .containsExactly(changed == null ? new String[0] : changed.split(" "));
    assertThat(warnings).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1.36 | Foo=true | unrecognized feature gate: Foo; "binnacle kubernetes gates" lists the gates
          1.36 | hpascaletozero=true | unrecognized feature gate: hpascaletozero; did you mean "HPAScaleToZero"?
          1.36 | HPAGeneration=true | unrecognized feature gate: HPAGeneration; it exists in Kubernetes 1.37, but not in 1.36
          1.37 | SidecarContainers=true | unrecognized feature gate: SidecarContainers; it exists in Kubernetes 1.36, but not in 1.37
          1.36 | HPAScaleToZero | missing bool value for HPAScaleToZero
          1.36 | HPAScaleToZero=yes | invalid value of HPAScaleToZero=yes, err: strconv.ParseBool: parsing "yes": invalid syntax
          1.36 | wardle:A=true | component not registered: wardle
          1.37 | HostnameOverride=false | cannot set feature gate HostnameOverride to false, feature is locked to true
          1.36 | WatchList=false | cannot set feature gate WatchList to false, Binnacle does not implement the behavior without this feature
          1.35 | GenericWorkload=true | cannot set feature gate GenericWorkload to true, Binnacle does not serve its alpha APIs in Kubernetes 1.35; use Kubernetes 1.37
          1.36 | GenericWorkload=true | cannot set feature gate GenericWorkload to true, Binnacle does not serve its alpha APIs in Kubernetes 1.36; use Kubernetes 1.37
          1.37 | CBORServingAndStorage=true | cannot set feature gate CBORServingAndStorage to true, Binnacle does not implement this feature
          1.36 | ClusterTrustBundleProjection=true | ClusterTrustBundleProjection is enabled, but depends on features that are disabled: [ClusterTrustBundle]
          1.37 | ClusterTrustBundle=false | ClusterTrustBundleProjection is enabled, but depends on features that are disabled: [ClusterTrustBundle]
          """)
  void rejectsAGateOrIgnoresItWithAWarning(String version, String gate, String why)
      throws SpiException {
    assertRejected(version, selection(gate, ""), "--feature-gates", gate, why);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1.36 | api/all=false | invalid runtime-config with only api/all=false
          1.36 | apps=false | runtime-config invalid key apps
          1.36 | aps/v1=false | unknown api groups aps/v1
          1.36 | apps/v2=false | group version apps/v2 that has not been registered
          1.36 | apps/v1=no | invalid value of apps/v1: no, err: strconv.ParseBool: parsing "no": invalid syntax
          1.36 | apps/v1/Deployments=false | invalid key apps/v1/Deployments: group/version/resource and resource is always lowercase plural, not "Deployments"
          1.36 | autoscaling/v2beta2=true | group version autoscaling/v2beta2 that has not been registered
          1.36 | certificates.k8s.io/v1alpha1=true | cannot enable certificates.k8s.io/v1alpha1, Binnacle serves no alpha APIs; use certificates.k8s.io/v1beta1 in Kubernetes 1.36
          1.37 | lifecycle.k8s.io/v1alpha1/evictions=true | cannot enable lifecycle.k8s.io/v1alpha1/evictions, Binnacle serves no alpha APIs
          1.36 | coordination.k8s.io/v1beta1=true | cannot enable coordination.k8s.io/v1beta1, Binnacle does not implement this beta API
          """)
  void rejectsAnApiOrIgnoresItWithAWarning(String version, String api, String why)
      throws SpiException {
    assertRejected(version, selection("", api), "--runtime-config", api, why);
  }

  @ParameterizedTest
  @CsvSource({
    "1.35, autoscaling/v2beta2",
    "1.36, batch/v1beta1",
    "1.36, extensions/v1beta1/ingresses",
    "1.36, certificates.k8s.io/v1/clustertrustbundles",
    "1.37, networking.k8s.io/v1beta1"
  })
  void enablingWhatARegisteredVersionLacksOnlyWarns(String version, String api)
      throws SpiException {
    KubernetesRelease release = KubernetesRelease.of(version);

    assertThat(selection("", api).resolve(release, warnings::add)).isEqualTo(release.defaults());
    assertThat(warnings).singleElement().asString().endsWith(version + " does not have " + api);
  }

  private void assertRejected(
      String version, KubernetesSelection selection, String flag, String item, String why)
      throws SpiException {
    KubernetesRelease release = KubernetesRelease.of(version);
    assertThatThrownBy(() -> selection.resolve(release, warnings::add))
        .isInstanceOf(SpiException.class)
        .hasMessage(flag + ": " + why);

    assertThat(lenient(selection).resolve(release, warnings::add)).isEqualTo(release.defaults());
    assertThat(warnings).containsExactly(flag + "=" + item + " has no effect here: " + why);
  }

  @Test
  void anIgnoredItemLeavesTheOthersInEffect() throws SpiException {
    KubernetesFeatures features =
        lenient(selection("Foo=true,HPAScaleToZero=false", "foo/v1,batch/v1=false"))
            .resolve(V137, warnings::add);

    assertThat(features.isEnabled("HPAScaleToZero")).isFalse();
    assertThat(disabled(features)).containsExactlyInAnyOrder("v1 cronjobs", "v1 jobs");
    assertThat(warnings).hasSize(2);
  }

  @Test
  void aWildcardSetsTheGatesThatItCanAndNamesTheRest() throws SpiException {
    KubernetesFeatures features =
        selection("MemoryQoS=false,AllAlpha=true", "")
            .resolve(KubernetesRelease.of("1.36"), warnings::add);

    assertThat(features.enabledGates())
        .contains("HPAScaleToZero")
        .doesNotContain("MemoryQoS", "CBORServingAndStorage", "MaxUnavailableStatefulSet");
    assertThat(warnings)
        .singleElement()
        .asString()
        .contains("CBORServingAndStorage")
        .doesNotContain("HPAScaleToZero", "MemoryQoS");
  }

  @ParameterizedTest
  @CsvSource({"AllAlpha=true", "AllBeta=true", "AllBeta=false", "'AllAlpha=true,AllBeta=false'"})
  void wildcardsLeaveNoGateWithoutThoseThatItNeeds(String gates) throws SpiException {
    for (KubernetesRelease release : KubernetesRelease.ALL) {
      Set<String> enabled = selection(gates, "").resolve(release, warnings::add).enabledGates();
      for (GateDefinition gate : release.gates().values()) {
        if (enabled.contains(gate.name())) {
          assertThat(enabled).as(gate.name()).containsAll(gate.needs());
        }
      }
    }
    assertThat(warnings).hasSameSizeAs(KubernetesRelease.ALL);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          batch/v1=false | v1 cronjobs,v1 jobs
          batch/v1/jobs,batch/v1=0 | v1 cronjobs
          batch/v1=false,batch/v1=true |
          autoscaling/v1 = false | v1 horizontalpodautoscalers
          /v1/podtemplates=false,/v1/limitranges=false | v1 podtemplates,v1 limitranges
          v1=false,api/v1/configmaps=true |
          api/beta=false,api/alpha=false,api/ga=true,v1=true,api/legacy=false,extensions/v1beta1=false |
          """)
  void disablesResources(String config, String expected) throws SpiException {
    assertThat(disabled(selection("", config).resolve(V137, warnings::add)))
        .containsExactlyInAnyOrder(expected == null ? new String[0] : expected.split(","));
    assertThat(warnings).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"api/all=false,batch/v1beta1", "batch/v1beta1,api/all=false"})
  void ignoredKeysNeverLeaveAServerWithoutApis(String config) throws SpiException {
    KubernetesSelection strict = selection("", config);
    KubernetesSelection lenient =
        new KubernetesSelection(
            strict.release(), strict.featureGates(), strict.runtimeConfig(), /* isLenient= */ true);

    assertThat(lenient.resolve(V137, warnings::add)).isEqualTo(V137.defaults());
    assertThat(warnings).hasSize(2);
  }

  @Test
  void aResourceNeedsItsGate() throws SpiException {
    assertThat(
            disabled(
                selection("StorageVersionMigrator=false", "storagemigration.k8s.io/v1=true")
                    .resolve(V137, warnings::add)))
        .containsExactly("v1 storageversionmigrations");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1.34 | | admissionregistration.k8s.io/v1beta1 | mutatingadmissionpolicies,mutatingadmissionpolicybindings
          1.36 | | resource.k8s.io/v1beta2/devicetaintrules | devicetaintrules
          1.36 | | networking.k8s.io/v1beta1,networking.k8s.io/v1beta1/ipaddresses=false | servicecidrs
          1.36 | ClusterTrustBundle=true | certificates.k8s.io/v1beta1 | clustertrustbundles
          1.37 | GenericWorkload=true | scheduling.k8s.io/v1beta1 | podgroups,workloads
          """)
  void enablesBetaResources(String version, String gates, String config, String expected)
      throws SpiException {
    KubernetesRelease release = KubernetesRelease.of(version);

    assertThat(
            selection(gates == null ? "" : gates, config)
                .resolve(release, warnings::add)
                .resources())
        .containsAll(release.defaults().resources())
        .filteredOn(resource -> resource.version().contains("beta"))
        .extracting(GroupVersionResource::resource)
        .containsExactlyInAnyOrder(expected.split(","));
    assertThat(warnings).isEmpty();
  }

  @Test
  void aBetaApiWithoutItsGateIsAWarning() throws SpiException {
    assertThat(selection("", "scheduling.k8s.io/v1beta1").resolve(V137, warnings::add))
        .isEqualTo(V137.defaults());
    assertThat(warnings).singleElement().asString().endsWith("the feature gate GenericWorkload");
  }

  @Test
  void aWildcardNamesTheApisThatItCannotEnable() throws SpiException {
    assertThat(
            selection("", "api/alpha=false,api/all=true").resolve(V137, warnings::add).resources())
        .extracting(GroupVersionResource::apiVersion)
        .contains("resource.k8s.io/v1beta1", "certificates.k8s.io/v1beta1")
        .doesNotContain("coordination.k8s.io/v1beta1", "scheduling.k8s.io/v1beta1");
    assertThat(warnings).singleElement().asString().endsWith("them: coordination.k8s.io/v1beta1");
  }

  @Test
  void aVersionTakesPrecedenceOverAWildcard() throws SpiException {
    KubernetesFeatures features =
        selection("", "api/all=false,apiextensions.k8s.io/v1=true").resolve(V137, warnings::add);

    assertThat(features.resources())
        .extracting(GroupVersionResource::resource)
        .containsExactly("customresourcedefinitions");
    assertThat(warnings).isEmpty();
  }

  @Test
  void disablingAResourceThatDoesNotExistIsAWarning() throws SpiException {
    assertThat(selection("", "apps/v1/deployment=false").resolve(V137, warnings::add))
        .isEqualTo(V137.defaults());
    assertThat(warnings).singleElement().asString().endsWith("does not have apps/v1/deployment");
  }

  private static List<String> disabled(KubernetesFeatures features) {
    Set<GroupVersionResource> disabled = new HashSet<>(V137.defaults().resources());
    disabled.removeAll(features.resources());
    return disabled.stream().map(each -> each.version() + " " + each.resource()).toList();
  }

  private static KubernetesSelection selection(String gates, String runtimeConfig) {
    return KubernetesSelection.of(Optional.empty(), items(gates), items(runtimeConfig));
  }

  private static KubernetesSelection lenient(KubernetesSelection strict) {
    return new KubernetesSelection(
        strict.release(), strict.featureGates(), strict.runtimeConfig(), /* isLenient= */ true);
  }

  private static List<String> items(String text) {
    return text.isEmpty() ? List.of() : List.of(text.split(","));
  }
}
