package io.binnacle.cli.localcluster;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.value.TextLists;
import io.binnacle.files.DurableFile;
import io.binnacle.files.PathParser;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.server.lifecycle.StartException;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.ConfigurationFile;
import io.binnacle.settings.Setting;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// What a cluster was created with, so that each startup is the same in any shell and directory.
/// Its file is a tree: loading Jackson would slow `cluster list` from the plain jar by half.
///
/// @param settings the values of flags and environment variables, and the ports
/// @param workingDirectory the server's, against which it resolves relative paths
/// @param configFile the value of `--config`; empty without one
/// @param kubeconfig the user's file that has the context
record ClusterDefinition(
    Map<Setting<?>, String> settings,
    Path workingDirectory,
    String configFile,
    List<String> jvmOptions,
    Optional<Path> kubeconfig) {
  private static final long FORMAT = 1;
  private static final List<Setting<?>> PORTS =
      List.of(
          Setting.SECURE_PORT, Setting.ETCD_PORT, Setting.ETCD_INSECURE_PORT, Setting.CONSUL_PORT);

  ClusterDefinition {
    settings = Map.copyOf(settings);
    jvmOptions = List.copyOf(jvmOptions);
  }

  ClusterDefinition with(Setting<?> setting, String value) {
    Map<Setting<?>, String> changed = new HashMap<>(settings);
    changed.put(setting, value);
    return new ClusterDefinition(changed, workingDirectory, configFile, jvmOptions, kubeconfig);
  }

  /// Returns the names of the parts that [#withoutOutsideReferences] removes.
  List<String> outsideReferences() {
    List<String> names = new ArrayList<>();
    if (!jvmOptions.isEmpty()) {
      names.add("JVM options");
    }
    if (kubeconfig.isPresent()) {
      names.add("kubeconfig");
    }
    names.addAll(fileFlags());
    return names;
  }

  /// Returns the flags of the server that name files.
  List<String> fileFlags() {
    List<String> names = new ArrayList<>();
    if (!configFile.isEmpty()) {
      names.add("--config");
    }
    settings.keySet().stream()
        .filter(ClusterDefinition::namesFiles)
        .map(Setting::flag)
        .sorted()
        .forEach(names::add);
    return names;
  }

  /// Returns the definition without JVM options and paths.
  ClusterDefinition withoutOutsideReferences(LocalCluster cluster) {
    Map<Setting<?>, String> kept = new HashMap<>(settings);
    kept.keySet().removeIf(ClusterDefinition::namesFiles);
    return new ClusterDefinition(kept, cluster.directory(), "", List.of(), Optional.empty());
  }

  private static boolean namesFiles(Setting<?> setting) {
    return setting.kind() == Setting.Kind.PATH
        || Set.of(Setting.MANIFESTS, Setting.SERVICE_ACCOUNTS.keyFile, Setting.TLS.sniCertKey)
            .contains(setting);
  }

  /// Returns the ports that the server listens on.
  Map<Setting<?>, Integer> ports() {
    Map<Setting<?>, Integer> ports = new TreeMap<>();
    for (Setting<?> setting : PORTS) {
      String port = settings.getOrDefault(setting, "");
      if (port.matches("\\d{1,5}")) {
        ports.put(setting, Integer.parseInt(port));
      }
    }
    return ports;
  }

  /// Returns the arguments of the jar that start the server.
  List<String> serverArguments(LocalCluster cluster) {
    List<String> arguments = new ArrayList<>(List.of("dev"));
    new TreeMap<>(flags(cluster))
        .forEach((setting, value) -> arguments.add(setting.flag() + "=" + value));
    if (!configFile.isEmpty()) {
      arguments.add("--config=" + configFile);
    }
    return arguments;
  }

  /// Returns the configuration that the server gets, for use in any working directory.
  Configuration configuration(LocalCluster cluster) throws ConfigurationException {
    Optional<ConfigurationFile> file =
        configFile.isEmpty()
            ? Optional.empty()
            : Optional.of(ConfigurationFile.read(workingDirectory.resolve(configFile)));
    Map<Setting<?>, String> flags = flags(cluster);
    Configuration.of(flags, Map.of(), file)
        .path(Setting.PLUGINS_DIR)
        .ifPresent(
            path -> flags.put(Setting.PLUGINS_DIR, workingDirectory.resolve(path).toString()));
    return Configuration.of(flags, Map.of(), file);
  }

  private Map<Setting<?>, String> flags(LocalCluster cluster) {
    Map<Setting<?>, String> flags = new HashMap<>(settings);
    flags.put(Setting.DATA_DIR, cluster.data().toString());
    return flags;
  }

  void write(LocalCluster cluster) throws IOException {
    Map<String, Value> flags = new TreeMap<>();
    settings.forEach((setting, value) -> flags.put(setting.key(), Value.of(value)));
    ObjectValue content =
        ObjectValue.builder()
            .put("format", Value.of(FORMAT))
            .put("settings", ObjectValue.of(flags))
            .put("workingDirectory", workingDirectory.toString())
            .put("configFile", configFile)
            .put("jvmOptions", TextLists.of(jvmOptions))
            .put("kubeconfig", kubeconfig.map(Path::toString).orElse(""))
            .build();
    DurableFile.writePrivate(
        cluster.definitionFile(), out -> out.write(JsonWriter.pretty(content)));
  }

  /// @throws SpiException if the file is damaged or from a later release
  static ClusterDefinition read(LocalCluster cluster) throws IOException, SpiException {
    ObjectValue content;
    try {
      content =
          JsonReader.read(Files.readAllBytes(cluster.definitionFile())) instanceof ObjectValue json
              ? json
              : ObjectValue.empty();
    } catch (MalformedException e) {
      throw unreadable(cluster, String.valueOf(e.getMessage()));
    }
    if (!content.integer("format").equals(Optional.of(FORMAT))) {
      throw unreadable(cluster, "its format is unknown");
    }
    Map<Setting<?>, String> settings = new HashMap<>();
    ObjectValue flags = content.object("settings").orElse(ObjectValue.empty());
    for (String key : flags.names()) {
      Setting<?> setting =
          Setting.values().stream()
              .filter(each -> each.key().equals(key))
              .findFirst()
              .orElseThrow(() -> unreadable(cluster, "the setting " + key + " is unknown"));
      settings.put(
          setting,
          flags.text(key).orElseThrow(() -> unreadable(cluster, key + " is not a string")));
    }
    return new ClusterDefinition(
        settings,
        content
            .text("workingDirectory")
            .flatMap(PathParser::literal)
            .orElseThrow(() -> unreadable(cluster, "workingDirectory is not a path")),
        content.text("configFile").orElse(""),
        content.texts("jvmOptions"),
        content.text("kubeconfig").filter(text -> !text.isEmpty()).flatMap(PathParser::literal));
  }

  private static StartException unreadable(LocalCluster cluster, String why) {
    return new StartException(
        ErrorKind.CORRUPT,
        "%s: is damaged or from a later release: %s; fix the file, or run %s"
            .formatted(cluster.definitionFile(), why, cluster.command("delete")));
  }
}
