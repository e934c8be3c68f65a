package io.binnacle.manifests.plugin;

import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.json.Json;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// What a cluster has installed for a plugin. It is stored in a ConfigMap, so that backups keep it,
/// and commands need only the Kubernetes API.
///
/// @param version the highest version that has written objects; empty if any version may write
/// @param applied whether all objects in the manifests of that version have been applied
/// @param uninstalled whether servers must leave the objects alone until the jar is gone
/// @param objects those that may exist with the plugin's label
public record PluginRecord(
    String version, boolean applied, boolean uninstalled, List<Item> objects) {
  /// The label of a plugin's objects and of its record. Its value is the plugin's name.
  public static final String LABEL = "binnacle.io/plugin";

  public static final GroupVersionResource CONFIG_MAPS = GroupVersionResource.core("configmaps");
  public static final String NAMESPACE = "kube-system";

  static final PluginRecord EMPTY = new PluginRecord("", false, false, List.of());

  private static final String PREFIX = "binnacle-plugin-";
  private static final String KEY = "record.json";

  public PluginRecord {
    objects = List.copyOf(objects);
  }

  /// An object of a plugin.
  ///
  /// @param namespace empty if the resource is cluster-scoped
  /// @param fromManifest false if an extension has returned it from `BootstrapObjects`
  public record Item(
      String group,
      String version,
      String resource,
      String namespace,
      String name,
      boolean fromManifest) {
    private static final Set<String> WITH_DATA =
        Set.of(
            "customresourcedefinitions.apiextensions.k8s.io",
            "namespaces",
            "persistentvolumes",
            "persistentvolumeclaims");

    public GroupVersionResource address() {
      return new GroupVersionResource(group, version, resource);
    }

    public ObjectKey key() {
      return new ObjectKey(namespace, name);
    }

    /// Whether deleting the object deletes data of users.
    public boolean holdsData() {
      return WITH_DATA.contains(address().qualifiedResource());
    }

    /// Identifies the object in any version, as kubectl does.
    public String id() {
      return address().qualifiedResource()
          + "/"
          + name
          + (namespace.isEmpty() ? "" : " in " + namespace);
    }
  }

  public static ObjectKey keyOf(String plugin) {
    return new ObjectKey(NAMESPACE, PREFIX + plugin);
  }

  /// Returns the plugin that an object belongs to.
  public static Optional<String> ownerOf(ObjectValue object) {
    return object.text("metadata", "labels", LABEL);
  }

  /// Returns the plugin whose record a ConfigMap of `kube-system` is.
  static Optional<String> pluginOf(ObjectValue configMap) {
    return ownerOf(configMap).filter(plugin -> Metadata.name(configMap).equals(PREFIX + plugin));
  }

  /// @throws SpiException if someone has damaged it
  public static PluginRecord read(ObjectValue configMap) throws SpiException {
    try {
      return Json.read(
          configMap.text("data", KEY).orElse("").getBytes(StandardCharsets.UTF_8),
          PluginRecord.class);
    } catch (MalformedException e) {
      throw new SpiException(
          ErrorKind.CORRUPT,
          "PLUGIN_RECORD",
          "the ConfigMap %s/%s is damaged; restore or delete it: %s"
              .formatted(NAMESPACE, Metadata.name(configMap), e.getMessage()),
          e);
    }
  }

  /// @param stored the ConfigMap that the result replaces, unless it has changed since
  public ObjectValue toConfigMap(String plugin, Optional<ObjectValue> stored) {
    return stored
        .orElse(ObjectValue.empty())
        .with("apiVersion", Value.of("v1"))
        .with("kind", Value.of("ConfigMap"))
        .withAt(Value.of(PREFIX + plugin), "metadata", "name")
        .withAt(Value.of(NAMESPACE), "metadata", "namespace")
        .withAt(Value.of(plugin), "metadata", "labels", LABEL)
        .withAt(Value.of(Json.text(this)), "data", KEY);
  }

  /// Returns the record with further objects, which replace the entries for the same ones.
  PluginRecord with(String newVersion, List<Item> added) {
    Map<String, Item> all = new TreeMap<>();
    objects.forEach(item -> all.put(item.id(), item));
    added.forEach(item -> all.put(item.id(), item));
    return new PluginRecord(
        newVersion, applied && version.equals(newVersion), uninstalled, List.copyOf(all.values()));
  }

  public PluginRecord without(List<Item> removed) {
    return new PluginRecord(
        version,
        applied,
        uninstalled,
        objects.stream().filter(item -> !removed.contains(item)).toList());
  }

  PluginRecord asApplied() {
    return new PluginRecord(version, /* applied= */ true, uninstalled, objects);
  }

  public PluginRecord asUninstalled() {
    return new PluginRecord(version, /* applied= */ false, /* uninstalled= */ true, objects);
  }

  /// Returns a record that lets the version of the servers write, even if it is lower.
  public PluginRecord forReinstallation() {
    return new PluginRecord("", /* applied= */ false, /* uninstalled= */ false, objects);
  }
}
