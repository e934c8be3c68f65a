package io.binnacle.settings.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.kernel.plugin.PluginSections;
import io.binnacle.server.options.ServerOptions;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.ConfigurationFile;
import io.binnacle.spi.value.ObjectValue;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RealNodeSettingsTest {
  private static final PluginRegistry PLUGINS =
      PluginRegistry.load(
          RealNodeSettingsTest.class.getClassLoader(), Optional.empty(), PluginSections.NONE);

  @AfterAll
  static void close() {
    PLUGINS.close();
  }

  /// @param yaml the members of a configuration file
  static Configuration configuration(String yaml) throws Exception {
    ObjectValue content = (ObjectValue) YamlReader.parse("{" + yaml + "}").value();
    return Configuration.of(Map.of(), Map.of(), Optional.of(ConfigurationFile.of("f", content)));
  }

  private static ServerOptions options(String yaml) throws Exception {
    Configuration configuration = configuration("real-nodes: true, " + yaml);
    assertThat(RealNodeSettings.check(configuration)).isEmpty();
    return ServerSettings.of(
        configuration,
        Path.of("data"),
        Optional.empty(),
        EnabledExtensions.of(configuration),
        PLUGINS);
  }

  private static List<String> names(List<ExtensionChoice> choices) {
    return choices.stream().map(ExtensionChoice::name).toList();
  }

  @ParameterizedTest
  @CsvSource({"ephemeral: false", "ephemeral: true"})
  void changesTheDefaults(String yaml) throws Exception {
    ServerOptions options = options(yaml);

    assertThat(options.bindAddress()).isEqualTo("0.0.0.0");
    assertThat(names(options.authorizers())).containsExactly("node", "rbac");
    assertThat(names(options.admission())).contains("node-restriction", "service-account");
    assertThat(names(options.authenticators())).contains("bootstrap-token");
    assertThat(options.kubelets().addressTypes()).startsWith("InternalIP");
    assertThat(options.kubelets().isInsecure()).isFalse();
    assertThat(options.controllers().impliedFlags()).isEmpty();
    assertThat(names(options.controllers().enabled()))
        .contains(
            "scheduler",
            "node-ipam-controller",
            "bootstrap-signer-controller",
            "token-cleaner-controller",
            "kubeadm-controller",
            "addon-controller",
            "kubelet-serving-approver-controller")
        .doesNotContain("hollow-nodes", "service-lb-controller");
  }

  @ParameterizedTest
  @CsvSource({"kubeadm-controller, kubelet", "addon-controller, kube-proxy"})
  void aSectionNeedNotRepeatTheDerivedKeys(String controller, String key) throws Exception {
    String yaml = "real-nodes: true, controllers: {%s: {%s: {oomScoreAdj: 0}}}";
    Configuration valid = configuration(yaml.formatted(controller, key));
    Configuration misspelled = configuration(yaml.formatted(controller, key + "x"));

    assertThatCode(() -> EnabledExtensions.checkSections(valid, PLUGINS))
        .doesNotThrowAnyException();
    assertThatThrownBy(() -> EnabledExtensions.checkSections(misspelled, PLUGINS))
        .hasMessageContaining(key + "x");
  }

  @Test
  void explicitSettingsWin() throws Exception {
    ServerOptions options =
        options(
            "bind-address: 10.0.0.1, nodes: 2, kubelet-preferred-address-types: Hostname,"
                + " kubelet-insecure-tls: true,"
                + " enabled-controllers: ['*', service, -token-cleaner-controller],"
                + " controllers: {kubeadm-controller: {kubelet: {serverTLSBootstrap: false}}}");

    assertThat(options.bindAddress()).isEqualTo("10.0.0.1");
    assertThat(options.kubelets().addressTypes()).containsExactly("Hostname");
    assertThat(options.kubelets().isInsecure()).isTrue();
    assertThat(names(options.controllers().enabled()))
        .contains("hollow-nodes", "service-lb-controller", "bootstrap-signer-controller")
        .doesNotContain("token-cleaner-controller");
  }

  @Test
  void selfSignedKubeletsNeedTheExplicitSetting() throws Exception {
    Configuration configuration =
        configuration(
            "real-nodes: true, controllers: {kubeadm-controller: {kubelet: {serverTLSBootstrap: false}}}");

    assertThatThrownBy(() -> RealNodeSettings.check(configuration))
        .hasMessageContaining("--kubelet-insecure-tls");
  }

  @Test
  void fillsInTheSectionsOfControllers() throws Exception {
    Configuration configuration =
        configuration(
            "real-nodes: true, advertise-address: 10.0.0.1, cluster-cidr: 10.8.0.0/16,"
                + " addons: none, image-repository: 'mirror:5000/k8s'");
    String ranges = "cluster-cidr: 10.8.0.0/16, service-cluster-ip-range: 10.96.0.0/16";
    String cluster =
        ranges + ", control-plane-endpoint: '10.0.0.1:6443', image-repository: 'mirror:5000/k8s'";

    assertSection(configuration, "node-ipam-controller", ranges + ", allocate-node-cidrs: true");
    assertSection(configuration, "kubeadm-controller", cluster);
    assertSection(configuration, "addon-controller", cluster + ", addons: []");
  }

  private static void assertSection(Configuration configuration, String controller, String yaml)
      throws Exception {
    assertThat(RealNodeSettings.sectionOf(configuration, controller))
        .isEqualTo(YamlReader.parse("{" + yaml + "}").value());
  }

  @ParameterizedTest
  @CsvSource({
    "lb.example.com, lb.example.com, lb.example.com:6443",
    "10.0.0.9:443, 10.0.0.9, 10.0.0.9:443",
    "fd00::9, fd00::9, [fd00::9]:6443",
    "[fd00::9]:443, fd00::9, [fd00::9]:443"
  })
  void theEndpointIsInTheCertificate(String given, String name, String endpoint) throws Exception {
    String yaml = "control-plane-endpoint: '" + given + "'";

    assertThat(options(yaml).certificateNames()).containsExactly(name);
    assertThat(
            RealNodeSettings.sectionOf(configuration(yaml), "kubeadm-controller")
                .text("control-plane-endpoint"))
        .contains(endpoint);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          false | cluster-cidr: 10.8.0.0/16 | cluster-cidr: requires --real-nodes
          false | control-plane-endpoint: lb | control-plane-endpoint: requires --real-nodes
          false | addons: none | addons: requires --real-nodes
          false | image-repository: mirror | image-repository: requires --real-nodes
          true | authorization-mode: RBAC | must include the Node authorizer
          true | cluster-cidr: 10.0.0.0/8 | overlaps the Service range 10.96.0.0/16
          true | cluster-cidr: 10.96.128.0/17 | overlaps the Service range 10.96.0.0/16
          true | cluster-cidr: 'fd00::/56' | has the IP families IPv6, but
          true | cluster-cidr: '10.8.0.0/16,fd00::/56' | has the IP families IPv4,IPv6, but
          true | cluster-cidr: 10.8.0.1/16 | is not a network
          true | control-plane-endpoint: 'https://lb:6443' | is not HOST or HOST:PORT
          true | control-plane-endpoint: 'lb:65536' | is not HOST or HOST:PORT
          true | control-plane-endpoint: 0.0.0.0 | is not HOST or HOST:PORT
          true | secure-port: 0 | nodes need a known port
          true | addons: [none, coredns] | is not kube-proxy, coredns, both, or none
          true | image-repository: 'https://mirror' | is not a repository
          """)
  void rejectsContradictions(boolean realNodes, String yaml, String message) throws Exception {
    Configuration configuration = configuration("real-nodes: " + realNodes + ", " + yaml);

    assertThatThrownBy(() -> RealNodeSettings.check(configuration))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContaining(message);
  }
}
