package io.binnacle.settings.server;

import static io.binnacle.server.options.ControllerOptions.HOLLOW_NODES;

import io.binnacle.apimachinery.name.Suggestion;
import io.binnacle.apis.allocation.IpFamily;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.kernel.plugin.PluginException;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.kinds.node.HollowNodes;
import io.binnacle.kinds.simulation.SimulatedAddresses;
import io.binnacle.server.options.ControllerOptions;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.spi.controller.ControllerFactory;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Selects the controllers, the scheduler and the hollow nodes from the configuration.
final class ControllerSettings {

  /// The controllers that `*` also selects in `dev` with hollow nodes.
  private static final Set<String> WITH_HOLLOW_NODES =
      Set.of(
          "default-storage-class-controller",
          ControllerOptions.HOLLOW_METRICS,
          SimulatedAddresses.INGRESS_CONTROLLER);

  private static final String VOLUME_BINDER = "persistentvolume-binder-controller";
  private static final String CLEANUP = "simulation-cleanup-controller";

  /// Controllers of upstream whose work the API server always does. `--controllers` accepts their
  /// names without effect, so that flags of kube-controller-manager can be reused.
  private static final Set<String> BUILT_INTO_THE_SERVER =
      Set.of(
          "namespace-controller",
          "namespace",
          "service-cidr-controller",
          "validatingadmissionpolicy-status-controller");

  /// Controllers of upstream that do not exist here. `--controllers` accepts their names only if it
  /// excludes them.
  private static final Set<String> NOT_IMPLEMENTED =
      Set.of(
          "cloud-node-lifecycle",
          "cloud-node-lifecycle-controller",
          "route",
          "node-route-controller",
          "resourcepoolstatusrequest-controller",
          "selinux-warning-controller",
          "storageversion-garbage-collector-controller");

  private final Configuration configuration;
  private final PluginRegistry plugins;

  private ControllerSettings(Configuration configuration, PluginRegistry plugins) {
    this.configuration = configuration;
    this.plugins = plugins;
  }

  /// Returns the selected controllers. With `--ephemeral` alone none run, since tests write
  /// statuses themselves.
  ///
  /// @throws ConfigurationException when a controller does not exist
  static ControllerOptions of(Configuration configuration, PluginRegistry plugins)
      throws ConfigurationException, PluginException {
    ControllerSettings selection = new ControllerSettings(configuration, plugins);
    boolean isDev = selection.isDevWithHollowNodes();
    List<ExtensionChoice> enabled = selection.choices(isDev ? Simulation.DEV : Simulation.PLAIN);
    return new ControllerOptions(
        enabled,
        // A default StorageClass would bind the dump's pending claims, simulated metrics would
        // scale its workloads, and its Pods would wait for the Secrets that a partial dump lacks.
        selection.hasHollowNodes()
            ? Optional.of(selection.choices(Simulation.DUMP))
            : Optional.empty(),
        selection.impliedFlags(enabled),
        RealNodeSettings.source(configuration));
  }

  private enum Simulation {
    PLAIN,
    DEV,
    DUMP
  }

  private List<ExtensionChoice> choices(Simulation simulation)
      throws ConfigurationException, PluginException {
    List<ExtensionChoice> choices = new ArrayList<>();
    List<String> selected =
        selectedControllers(
            factory ->
                isOnByDefault(factory)
                    || (simulation == Simulation.DEV
                        && WITH_HOLLOW_NODES.contains(factory.name())));
    for (String name : selected) {
      if (runs(Setting.CONTROLLERS, name)) {
        ObjectValue derived =
            name.equals(CLEANUP) ? cleanupSettings(selected) : derivedSettings(name);
        choices.add(
            choice(
                Setting.CONTROLLERS,
                name,
                simulation == Simulation.DUMP ? forDump(name, derived, selected) : derived));
      }
    }
    if (!configuration.text(Setting.SCHEDULER).equals("false")
        && runs(Setting.SCHEDULER, ControllerOptions.SCHEDULER)) {
      choices.add(choice(Setting.SCHEDULER, ControllerOptions.SCHEDULER, ObjectValue.empty()));
    }
    if (hasHollowNodes()) {
      ObjectValue settings = hollowNodeSettings(hollowNodes());
      choices.add(
          choice(
              Setting.NODES,
              HOLLOW_NODES,
              switch (simulation) {
                case PLAIN -> settings;
                case DEV -> settings.with("run-commands", Value.of(true));
                case DUMP -> settings.with("require-references", Value.of(false));
              }));
    }
    return choices;
  }

  /// A dump has neither the provisioners nor the metrics of its cluster.
  private static ObjectValue forDump(String name, ObjectValue settings, List<String> selected) {
    return switch (name) {
      case VOLUME_BINDER -> settings.with("simulate-all-provisioners", Value.of(true));
      case "horizontal-pod-autoscaler-controller" ->
          settings.with(
              "use-metrics", Value.of(selected.contains(ControllerOptions.HOLLOW_METRICS)));
      default -> settings;
    };
  }

  private List<String> impliedFlags(List<ExtensionChoice> enabled) {
    Set<String> flags = new LinkedHashSet<>();
    for (ExtensionChoice choice : enabled) {
      Map.Entry<Setting<?>, String> flag =
          switch (choice.name()) {
            case ControllerOptions.SCHEDULER -> Map.entry(Setting.SCHEDULER, "--scheduler");
            case HOLLOW_NODES -> Map.entry(Setting.NODES, "--nodes=1");
            default -> Map.entry(Setting.CONTROLLERS, "--controllers='*'");
          };
      if (!isRequested(configuration, flag.getKey())) {
        flags.add(flag.getValue());
      }
    }
    return List.copyOf(flags);
  }

  /// @param derivedSettings apply unless the controller's section has the same keys
  private ExtensionChoice choice(Setting<?> setting, String name, ObjectValue derivedSettings) {
    ObjectValue section =
        configuration.section(ExtensionPoint.CONTROLLERS, name).orElse(ObjectValue.empty());
    return new ExtensionChoice(
        name,
        ObjectValue.builder().putAll(derivedSettings).putAll(section).build(),
        ExtensionPoint.CONTROLLERS.key() + "." + name,
        configuration.sourceOf(setting));
  }

  /// Whether a controller that a setting selects runs, be it by the setting's default.
  private boolean runs(Setting<?> setting, String name) {
    return isRequested(configuration, setting)
        || (!lacksDefaults(configuration)
            && plugins.names(ExtensionPoint.CONTROLLERS).contains(name));
  }

  private static boolean isRequested(Configuration configuration, Setting<?> setting) {
    return configuration.isSet(setting) || configuration.isTrue(Setting.REAL_NODES);
  }

  private static boolean lacksDefaults(Configuration configuration) {
    return configuration.isTrue(Setting.EPHEMERAL)
        && !configuration.isTrue(Setting.DEFAULT_CONTROLLERS);
  }

  private boolean hasHollowNodes() {
    return hollowNodes() > 0 && runs(Setting.NODES, HOLLOW_NODES);
  }

  private boolean isDevWithHollowNodes() {
    return hasHollowNodes()
        && !lacksDefaults(configuration)
        && !hasRealNodes()
        && !ServerSettings.isMember(configuration);
  }

  private boolean hasRealNodes() {
    return configuration.isTrue(Setting.REAL_NODES);
  }

  private boolean isOnByDefault(ControllerFactory<?> factory) {
    if (factory.name().equals(SimulatedAddresses.SERVICE_CONTROLLER)) {
      return hasRoutedPool() || (hasHollowNodes() && !hasRealNodes());
    }
    return factory.isOnByDefault()
        || (hasRealNodes() && RealNodeSettings.ADDED_CONTROLLERS.contains(factory.name()));
  }

  private boolean hasRoutedPool() {
    return configuration
        .sections(ExtensionPoint.CONTROLLERS)
        .text(SimulatedAddresses.SERVICE_CONTROLLER, "address-pool")
        .filter(pool -> !SimulatedAddresses.isSimulatedPool(pool))
        .isPresent();
  }

  /// The cleanup must not undo what another of the selected controllers does.
  private ObjectValue cleanupSettings(List<String> selected) {
    boolean simulates =
        (hasHollowNodes() && !hasRealNodes())
            || (selected.contains(SimulatedAddresses.SERVICE_CONTROLLER) && !hasRoutedPool())
            || selected.stream().anyMatch(WITH_HOLLOW_NODES::contains);
    ObjectValue settings =
        ObjectValue.of("wait-for-real-node", Value.of(simulates))
            .with(
                "only-hollow-nodes",
                Value.of(hasHollowNodes() && RealNodeSettings.source(configuration).isEmpty()));
    return configuration
        .sections(ExtensionPoint.CONTROLLERS)
        .at(SimulatedAddresses.SERVICE_CONTROLLER, "address-pool")
        .map(pool -> settings.with("address-pool", pool))
        .orElse(settings);
  }

  /// Only the node that the user did not ask for yields to real nodes.
  private ObjectValue hollowNodeSettings(int count) {
    boolean isRequested =
        configuration.isSet(Setting.NODES)
            || configuration
                .sections(ExtensionPoint.CONTROLLERS)
                .at(HOLLOW_NODES, "count")
                .isPresent();
    ObjectValue.Builder settings =
        ObjectValue.builder()
            .put("count", Value.of(count))
            .put("yield-to-real-nodes", Value.of(!isRequested));
    configuration
        .path(Setting.AUTHENTICATION.clientCaFile)
        .ifPresent(file -> settings.put("client-ca-file", file.toString()));
    List<IpFamily> families =
        configuration.list(Setting.SERVICE_CLUSTER_IP_RANGE).stream()
            .map(IpFamily::ofFirstRange)
            .toList();
    if (families.contains(IpFamily.IPV6)) {
      settings.put(
          "pod-cidr",
          families.stream()
              .map(
                  family ->
                      family == IpFamily.IPV4
                          ? HollowNodes.IPV4_POD_CIDR
                          : HollowNodes.IPV6_POD_CIDR)
              .collect(Collectors.joining(",")));
    }
    return settings.build();
  }

  private int hollowNodes() {
    if (configuration.isSet(Setting.NODES)) {
      return configuration.number(Setting.NODES);
    }
    return ServerSettings.isMember(configuration) || hasRealNodes() ? 0 : 1;
  }

  /// Returns the names that `--controllers` selects, as kube-controller-manager reads it: `*` for
  /// all that are on by default, `NAME` for one, `-NAME` for all but one.
  private List<String> selectedControllers(Predicate<ControllerFactory<?>> isOnByDefault)
      throws ConfigurationException, PluginException {
    Map<String, String> names = new HashMap<>();
    List<String> available = new ArrayList<>();
    Set<String> onByDefault = new HashSet<>();
    for (String name : plugins.names(ExtensionPoint.CONTROLLERS)) {
      if (name.equals(ControllerOptions.SCHEDULER) || name.equals(HOLLOW_NODES)) {
        continue;
      }
      available.add(name);
      names.put(name, name);
      ExtensionChoice choice =
          ExtensionChoice.of(ExtensionPoint.CONTROLLERS, name, Setting.CONTROLLERS.flag());
      if (plugins.factory(ExtensionPoint.CONTROLLERS, choice)
          instanceof ControllerFactory<?> factory) {
        factory.aliases().forEach(alias -> names.putIfAbsent(alias, name));
        if (isOnByDefault.test(factory)) {
          onByDefault.add(name);
        }
      }
    }
    Set<String> included = new HashSet<>();
    Set<String> excluded = new HashSet<>();
    boolean includesAll = !configuration.isSet(Setting.CONTROLLERS);
    for (String item : configuration.list(Setting.CONTROLLERS)) {
      if (item.equals("-*")) {
        return List.of();
      }
      if (item.equals("*")) {
        includesAll = true;
        continue;
      }
      boolean isExclusion = item.startsWith("-");
      String given = isExclusion ? item.substring(1) : item;
      if (BUILT_INTO_THE_SERVER.contains(given)
          || (isExclusion && NOT_IMPLEMENTED.contains(given))) {
        continue;
      }
      String name = names.get(given);
      if (name == null) {
        throw configuration.error(
            Setting.CONTROLLERS,
            "\""
                + item
                + "\" is not in the list of known controllers"
                + Suggestion.of(given, available));
      }
      (isExclusion ? excluded : included).add(name);
    }
    boolean all = includesAll;
    return available.stream()
        .filter(name -> included.contains(name) || (all && onByDefault.contains(name)))
        .filter(name -> included.contains(name) || !excluded.contains(name))
        .toList();
  }

  /// Returns the settings of a controller that follow from settings of the server.
  private ObjectValue derivedSettings(String name) throws ConfigurationException {
    if (name.equals(VOLUME_BINDER)) {
      return ObjectValue.of("simulated-volumes", Value.of(hasHollowNodes()));
    }
    if (name.equals("serviceaccount-token-controller")) {
      return configuration
          .path(Setting.SERVICE_ACCOUNTS.signingKeyFile)
          .map(key -> ObjectValue.of("service-account-private-key-file", Value.of(key.toString())))
          .orElse(ObjectValue.empty());
    }
    if (name.equals("kube-apiserver-serving-clustertrustbundle-publisher-controller")) {
      // kube-controller-manager has one flag for both publishers.
      return configuration
          .sections(ExtensionPoint.CONTROLLERS)
          .at("root-ca-certificate-publisher-controller", "root-ca-file")
          .map(file -> ObjectValue.of("root-ca-file", file))
          .orElse(ObjectValue.empty());
    }
    return hasRealNodes() ? RealNodeSettings.sectionOf(configuration, name) : ObjectValue.empty();
  }

  /// Whether the controller of service accounts runs, so that the admission plugin is enabled with
  /// it.
  static boolean createsServiceAccounts(Configuration configuration) {
    if (!configuration.isSet(Setting.CONTROLLERS)) {
      return configuration.isTrue(Setting.REAL_NODES) || !lacksDefaults(configuration);
    }
    List<String> items = configuration.list(Setting.CONTROLLERS);
    boolean isNamed =
        items.contains(ControllerOptions.SERVICE_ACCOUNTS) || items.contains("serviceaccount");
    boolean isExcluded =
        items.contains("-" + ControllerOptions.SERVICE_ACCOUNTS)
            || items.contains("-serviceaccount");
    return !items.contains("-*") && (isNamed || (items.contains("*") && !isExcluded));
  }
}
