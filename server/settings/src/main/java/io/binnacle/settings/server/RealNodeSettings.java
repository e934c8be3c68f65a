package io.binnacle.settings.server;

import io.binnacle.apimachinery.address.HostAndPort;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.settings.Topic;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Checks `--real-nodes` and its flags, and derives the settings of controllers from them.
final class RealNodeSettings {
  private static final String KUBEADM = "kubeadm-controller";
  private static final String ADDON = "addon-controller";
  private static final String SERVING_APPROVER = "kubelet-serving-approver-controller";
  private static final String NODE_IPAM = "node-ipam-controller";

  /// The controllers that `--real-nodes` adds to the default ones.
  static final Set<String> ADDED_CONTROLLERS =
      Set.of(
          KUBEADM,
          ADDON,
          "bootstrap-signer-controller",
          "token-cleaner-controller",
          SERVING_APPROVER);

  private RealNodeSettings() {}

  /// Returns the flag, variable or key that prepares the cluster for real nodes; empty if none
  /// does.
  static Optional<String> source(Configuration configuration) {
    if (configuration.isTrue(Setting.REAL_NODES)) {
      return Optional.of(configuration.sourceOf(Setting.REAL_NODES));
    }
    return configuration.list(Setting.CONTROLLERS).stream()
        .filter(Set.of(KUBEADM, ADDON)::contains)
        .findFirst()
        .map(name -> configuration.sourceOf(Setting.CONTROLLERS) + ": " + name);
  }

  /// Checks that the settings do not contradict each other.
  ///
  /// @return warnings about settings that may keep nodes from working
  static List<String> check(Configuration configuration) throws ConfigurationException {
    if (!configuration.isTrue(Setting.REAL_NODES)) {
      configuration.rejectChanged(Setting.of(Topic.REAL_NODES), "requires --real-nodes");
      return List.of();
    }
    if (!Setting.AUTHORIZATION.usesNodeAuthorizer(configuration)) {
      throw configuration.error(
          configuration.isSet(Setting.AUTHORIZATION.configFile)
              ? Setting.AUTHORIZATION.configFile
              : Setting.AUTHORIZATION.mode,
          "must include the Node authorizer with --real-nodes, because kubelets get their"
              + " permissions from it");
    }
    ClusterCidrCheck.run(configuration);
    checkKubeletCertificates(configuration);
    // These throw if their setting is invalid.
    endpoint(configuration);
    addons(configuration);
    configuration.get(Setting.IMAGE_REPOSITORY);
    return warnings(configuration);
  }

  private static List<String> warnings(Configuration configuration) {
    List<String> warnings = new ArrayList<>();
    for (Setting<Boolean> needed :
        List.of(Setting.AUTHENTICATION.anonymousAuth, Setting.AUTHENTICATION.bootstrapTokenAuth)) {
      if (!configuration.isTrue(needed)) {
        warnings.add(
            configuration.sourceOf(needed)
                + ": is false, so the command that \"binnacle node token\" prints will fail");
      }
    }
    if ((configuration.isSet(Setting.JOIN) || configuration.list(Setting.SERVERS).size() > 1)
        && !configuration.isSet(Setting.CONTROL_PLANE_ENDPOINT)) {
      warnings.add(
          "--control-plane-endpoint: is not set, so each node depends on a single server; set it"
              + " to the address of a load balancer on all servers");
    }
    return List.copyOf(warnings);
  }

  /// Returns the extra names for the serving certificate.
  static List<String> certificateNames(Configuration configuration) throws ConfigurationException {
    List<String> names = new ArrayList<>(configuration.list(Setting.TLS_SAN));
    if (configuration.isSet(Setting.CONTROL_PLANE_ENDPOINT)) {
      names.add(endpoint(configuration).host());
    }
    return List.copyOf(names);
  }

  /// Without `serverTLSBootstrap`, kubelets sign their own certificates.
  private static void checkKubeletCertificates(Configuration configuration)
      throws ConfigurationException {
    if (configuration
            .sections(ExtensionPoint.CONTROLLERS)
            .at(KUBEADM, "kubelet", "serverTLSBootstrap")
            .equals(Optional.of(Value.of(false)))
        && !configuration.isTrue(Setting.KUBELETS.insecureTls)
        && !configuration.isSet(Setting.KUBELETS.certificateAuthority)) {
      throw configuration.error(
          Setting.REAL_NODES,
          "with serverTLSBootstrap: false, the cluster CA cannot verify kubelets; remove that key,"
              + " or set --kubelet-certificate-authority or --kubelet-insecure-tls");
    }
  }

  /// Returns the defaults that `--real-nodes` sets in the section of a controller.
  static ObjectValue sectionOf(Configuration configuration, String controller)
      throws ConfigurationException {
    return switch (controller) {
      case NODE_IPAM -> ranges(configuration).with("allocate-node-cidrs", Value.of(true));
      case KUBEADM -> kubeadmSection(configuration);
      case SERVING_APPROVER ->
          ObjectValue.of("cluster-cidr", Value.of(configuration.text(Setting.CLUSTER_CIDR)));
      case ADDON ->
          clusterSection(configuration)
              .with(
                  "addons",
                  new ListValue(addons(configuration).stream().<Value>map(Value::of).toList()));
      default -> ObjectValue.empty();
    };
  }

  /// Nodes trust the same CAs as pods.
  private static ObjectValue kubeadmSection(Configuration configuration)
      throws ConfigurationException {
    ObjectValue section = clusterSection(configuration);
    return configuration
        .sections(ExtensionPoint.CONTROLLERS)
        .at("root-ca-certificate-publisher-controller", "root-ca-file")
        .map(file -> section.with("root-ca-file", file))
        .orElse(section);
  }

  private static ObjectValue ranges(Configuration configuration) {
    return ObjectValue.builder()
        .put("cluster-cidr", configuration.text(Setting.CLUSTER_CIDR))
        .put("service-cluster-ip-range", configuration.text(Setting.SERVICE_CLUSTER_IP_RANGE))
        .build();
  }

  private static ObjectValue clusterSection(Configuration configuration)
      throws ConfigurationException {
    return ranges(configuration)
        .with("control-plane-endpoint", Value.of(endpoint(configuration).text()))
        .with("image-repository", Value.of(configuration.text(Setting.IMAGE_REPOSITORY)));
  }

  private static HostAndPort endpoint(Configuration configuration) throws ConfigurationException {
    int port = configuration.number(Setting.SECURE_PORT);
    if (port == 0) {
      throw configuration.error(
          Setting.SECURE_PORT, "must not be 0 with --real-nodes: nodes need a known port");
    }
    if (!configuration.isSet(Setting.CONTROL_PLANE_ENDPOINT)) {
      return new HostAndPort(ServerSettings.advertisedAddress(configuration).host(), port);
    }
    String text = configuration.text(Setting.CONTROL_PLANE_ENDPOINT);
    return HostAndPort.parse(text, port)
        .orElseThrow(
            () ->
                configuration.error(
                    Setting.CONTROL_PLANE_ENDPOINT,
                    "\"" + text + "\" is not HOST or HOST:PORT, such as api.example.com:6443"));
  }

  private static List<String> addons(Configuration configuration) throws ConfigurationException {
    List<String> names = configuration.get(Setting.ADDONS);
    return names.equals(List.of("none")) ? List.of() : names.stream().distinct().toList();
  }
}
