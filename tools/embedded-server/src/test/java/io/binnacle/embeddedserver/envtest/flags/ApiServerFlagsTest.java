package io.binnacle.embeddedserver.envtest.flags;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.embeddedserver.envtest.flags.ApiServerFlags.Translation;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.kernel.plugin.PluginSections;
import io.binnacle.settings.Setting;
import io.binnacle.settings.Topic;
import io.binnacle.spi.SpiException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The errors were recorded from kube-apiserver 1.36.
class ApiServerFlagsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --foo | unknown flag: --foo
          --foo=1 | unknown flag: --foo
          --foo_bar | unknown flag: --foo_bar
          -x | unknown shorthand flag: 'x' in -x
          --=x | bad flag syntax: --=x
          --secure-port | flag needs an argument: --secure-port
          -v | flag needs an argument: 'v' in -v
          word | "kube-apiserver" does not take any arguments, got ["word"]
          --secure-port=x | invalid argument "x" for "--secure-port" flag: strconv.ParseInt: parsing "x": invalid syntax
          --v=x | invalid argument "x" for "-v, --v" flag: strconv.ParseUint: parsing "x": invalid syntax
          --allow-privileged=yes | invalid argument "yes" for "--allow-privileged" flag: strconv.ParseBool: parsing "yes": invalid syntax
          --request-timeout=5 | invalid argument "5" for "--request-timeout" flag: time: missing unit in duration "5"
          --secure-port=99999999999999999999 | invalid argument "99999999999999999999" for "--secure-port" flag: strconv.ParseInt: parsing "99999999999999999999": value out of range
          --kubelet-port=-1 | invalid argument "-1" for "--kubelet-port" flag: strconv.ParseUint: parsing "-1": invalid syntax
          --goaway-chance=x | invalid argument "x" for "--goaway-chance" flag: strconv.ParseFloat: parsing "x": invalid syntax
          --oidc-required-claim=x | invalid argument "x" for "--oidc-required-claim" flag: malformed pair, expect string=string
          --tls-curve-preferences=x | invalid argument "x" for "--tls-curve-preferences" flag: strconv.ParseInt: parsing "x": invalid syntax
          --tls-sni-cert-key=x | invalid argument "x" for "--tls-sni-cert-key" flag: expected comma separated certificate and key file paths
          --bind-address=host | invalid argument "host" for "--bind-address" flag: failed to parse IP: "host"
          """)
  void aWrongFlagIsRejectedWithTheMessageOfKubeApiserver(String argument, String complaint) {
    assertThatThrownBy(() -> translate(argument))
        .isInstanceOf(SpiException.class)
        .hasMessage(complaint);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --secure-port=1 | --secure-port=1
          --secure_port=1 | --secure-port=1
          --secure-port 1 | --secure-port=1
          --anonymous-auth | --anonymous-auth=true
          --anonymous-auth=F | --anonymous-auth=false
          --v=2 --anonymous-auth | --anonymous-auth=true
          -v2 -v 5 | --log-level=debug
          --client-ca-file= --secure-port=1 --secure-port=2 | --secure-port=2
          --service-account-key-file=/a --service-account-key-file=/b | --service-account-key-file=/a --service-account-key-file=/b
          --oidc-required-claim=a=b,c=d | --oidc-required-claim=a=b --oidc-required-claim=c=d
          """)
  void flagsBecomeSettings(String arguments, String expected) throws SpiException {
    assertThat(translate(arguments.split(" ")).arguments())
        .containsAll(List.of(expected.split(" ")));
    assertThat(translate(arguments.split(" ")).warnings()).isEmpty();
  }

  @Test
  void eachValueOfARepeatedFlagIsAWarning() throws SpiException {
    assertThat(translate("--watch-cache-sizes=a#1", "--watch-cache-sizes=b#2").warnings())
        .containsExactly(
            "--watch-cache-sizes=a#1 has no effect here",
            "--watch-cache-sizes=b#2 has no effect here");
  }

  @Test
  void theVersionGatesAndApisAreHonored() throws SpiException {
    Translation translation =
        translate(
            Map.of("BINNACLE_KUBERNETES_VERSION", "1.36"),
            "--emulated-version=kube=1.37",
            "--feature-gates=HPAGeneration=false",
            "--feature-gates=kube:ImageVolume=true",
            "--runtime-config=apps/v1,batch/v1=false");

    assertThat(translation.arguments())
        .containsOnlyOnce(
            "--kubernetes-version=1.37",
            "--feature-gates=HPAGeneration=false,kube:ImageVolume=true",
            "--runtime-config=apps/v1,batch/v1=false")
        .doesNotContain("--kubernetes-version=1.36");
    assertThat(translation.warnings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --emulated-version=1.20 | Kubernetes 1.20 is not served
          --feature-gates=A=true | unrecognized feature gate: A
          --feature-gates=A | missing bool value for A
          --feature-gates=CBORServingAndStorage=true | cannot set feature gate CBORServingAndStorage
          --runtime-config=coordination.k8s.io/v1alpha2=true | cannot enable coordination.k8s.io/v1alpha2
          --allow-privileged=false | Binnacle always allows privileged containers
          --endpoint-reconciler-type=master-count | Binnacle has only the types
          """)
  void anUnsupportedValueIsAnErrorThatNamesTheOptOut(String flag, String why) throws SpiException {
    assertThatThrownBy(() -> translate(flag))
        .hasMessageContainingAll(why, "--unsupported-features warn");
    for (Translation lenient :
        List.of(
            translate(flag, "--unsupported-features=warn"),
            translate(Map.of("BINNACLE_UNSUPPORTED_FEATURES", "warn"), flag))) {
      assertThat(lenient.warnings())
          .singleElement()
          .asString()
          .startsWith(flag + " has no effect here: " + why);
    }
  }

  @Test
  void goModIsSearchedFromTheDirectoryOfTheTest(@TempDir Path project) throws Exception {
    Files.writeString(project.resolve("go.mod"), "require k8s.io/api v0.37.0");
    ParsedFlags flags =
        ParsedFlags.parse(KnownFlags.ofApiServer(), List.of("--etcd-servers=127.0.0.1:2379"));

    assertThat(
            ApiServerFlags.translate(
                    flags, Map.of("BINNACLE_KUBERNETES_VERSION", "go.mod"), project)
                .arguments())
        .contains("--kubernetes-version=1.37");
  }

  @Test
  void aFlagWithoutEffectIsOneWarning() throws SpiException {
    Translation translation =
        translate("--apiserver-count=3", "--allow-privileged=true", "--watch-cache=false");
    assertThat(translation.warnings())
        .containsExactly(
            "--apiserver-count=3 has no effect here", "--watch-cache=false has no effect here");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "AlwaysAdmit",
        "NamespaceAutoProvision",
        "NamespaceLifecycle",
        "NamespaceExists",
        "LimitPodHardAntiAffinityTopology",
        "LimitRanger",
        "ServiceAccount",
        "NodeRestriction",
        "TaintNodesByCondition",
        "AlwaysPullImages",
        "ImagePolicyWebhook",
        "PodSecurity",
        "PodNodeSelector",
        "Priority",
        "DefaultTolerationSeconds",
        "PodTolerationRestriction",
        "EventRateLimit",
        "ExtendedResourceToleration",
        "DefaultStorageClass",
        "StorageObjectInUseProtection",
        "PodGroupProtection",
        "OwnerReferencesPermissionEnforcement",
        "PersistentVolumeClaimResize",
        "RuntimeClass",
        "CertificateApproval",
        "CertificateSigning",
        "ClusterTrustBundleAttest",
        "CertificateSubjectRestriction",
        "DefaultIngressClass",
        "DenyServiceExternalIPs",
        "PodTopologyLabels",
        "PodGroupWorkloadExists",
        "NodeDeclaredFeatureValidator",
        "JobValidation",
        "PodResizeValidator",
        "MutatingAdmissionPolicy",
        "MutatingAdmissionWebhook",
        "ValidatingAdmissionPolicy",
        "ValidatingAdmissionWebhook",
        "ResourceQuota",
        "AlwaysDeny"
      })
  void admissionPluginsOfKubeApiserverAreThere(String name) throws SpiException {
    assertThat(
            PluginRegistry.load(
                    ApiServerFlags.class.getClassLoader(), Optional.empty(), PluginSections.NONE)
                .names(ExtensionPoint.ADMISSION))
        .contains(
            name.replace("IPs", "Ips")
                .replaceAll("(?<=[a-z0-9])(?=[A-Z])", "-")
                .toLowerCase(Locale.ROOT));
    for (String flag : List.of("--enable-admission-plugins=", "--disable-admission-plugins=")) {
      Translation translation = translate(flag + name);
      assertThat(translation.arguments()).contains(flag + name);
      assertThat(translation.warnings()).isEmpty();
    }
  }

  @Test
  void defaultsAreThoseOfKubeApiserver() throws SpiException {
    assertThat(translate().arguments())
        .containsExactlyInAnyOrder(
            "--authorization-mode=AlwaysAllow",
            "--kubelet-insecure-tls=true",
            "--enable-admission-plugins=ServiceAccount",
            "--disable-admission-plugins=NodeRestriction",
            "--log-level=warn",
            "--service-cluster-ip-range=10.0.0.0/24");
  }

  @Test
  void aVariableOfBinnacleCountsUnlessAFlagDoes() throws SpiException {
    Map<String, String> variables =
        Map.of(
            "BINNACLE_CONTROLLERS", "garbage-collector-controller",
            "BINNACLE_AUTHORIZATION_MODE", "RBAC",
            "BINNACLE_ANONYMOUS_AUTH", "false",
            "BINNACLE_DATA_DIR", "/elsewhere");
    assertThat(translate(variables, "--anonymous-auth").arguments())
        .containsExactlyInAnyOrder(
            "--anonymous-auth=true",
            "--controllers=garbage-collector-controller",
            "--authorization-mode=RBAC",
            "--kubelet-insecure-tls=true",
            "--enable-admission-plugins=ServiceAccount",
            "--disable-admission-plugins=NodeRestriction",
            "--log-level=warn",
            "--service-cluster-ip-range=10.0.0.0/24");
  }

  static Stream<Setting<?>> settingsExceptThoseOfTheEtcdStore() {
    return Setting.values().stream()
        .filter(
            setting ->
                setting.topic() != Topic.ETCD_STORE || setting == Setting.ETCD_STORE.servers);
  }

  @ParameterizedTest
  @MethodSource("settingsExceptThoseOfTheEtcdStore")
  void doesNotIgnoreFlagThatIsASetting(Setting<?> setting) {
    KnownFlags.ofApiServer()
        .find(setting.flag().substring(2))
        .ifPresent(flag -> assertThat(flag.effect()).isIn("setting", "read"));
  }

  /// They describe envtest's stand-in for etcd.
  @Test
  void etcdFlagsDoNotSelectTheEtcdStore() throws SpiException {
    assertThat(
            translate(
                    "--etcd-cafile=a", "--etcd-certfile=b", "--etcd-keyfile=c", "--etcd-prefix=/d")
                .arguments())
        .noneMatch(argument -> argument.startsWith("--etcd-"));
  }

  @Test
  void listedAdmissionPluginsGetNoDefault() throws SpiException {
    assertThat(
            translate(
                    "--disable-admission-plugins=Priority,ServiceAccount",
                    "--enable-admission-plugins=NodeRestriction")
                .arguments())
        .filteredOn(argument -> argument.contains("admission"))
        .containsExactlyInAnyOrder(
            "--disable-admission-plugins=Priority,ServiceAccount",
            "--enable-admission-plugins=NodeRestriction");
  }

  @Test
  void filesAreNamedFromTheRoot() throws SpiException {
    assertThat(translate("--client-ca-file=ca.crt").arguments())
        .contains("--client-ca-file=" + Path.of("ca.crt").toAbsolutePath());
  }

  @Test
  void sniFilesAreNamedFromTheRoot() throws SpiException {
    assertThat(translate("--tls-sni-cert-key=a.crt,/a.key:x,y").arguments())
        .contains("--tls-sni-cert-key=" + Path.of("a.crt").toAbsolutePath() + ",/a.key:x,y");
  }

  private static Translation translate(String... arguments) throws SpiException {
    return translate(Map.of(), arguments);
  }

  private static Translation translate(Map<String, String> variables, String... arguments)
      throws SpiException {
    List<String> all = new ArrayList<>(List.of("--etcd-servers=http://127.0.0.1:2379"));
    all.addAll(List.of(arguments));
    return ApiServerFlags.translate(
        ParsedFlags.parse(KnownFlags.ofApiServer(), all), variables, Path.of("").toAbsolutePath());
  }
}
