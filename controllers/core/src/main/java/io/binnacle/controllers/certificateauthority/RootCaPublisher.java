package io.binnacle.controllers.certificateauthority;

import io.binnacle.controllers.meta.ApiFailures;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.controller.ReconcileQueue;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Creates the ConfigMap `kube-root-ca.crt` in each namespace, and restores it after changes. Pods
/// mount it together with their token.
public final class RootCaPublisher implements Controller {
  private static final GroupVersionResource NAMESPACES = GroupVersionResource.core("namespaces");
  private static final GroupVersionResource CONFIG_MAPS = GroupVersionResource.core("configmaps");
  private static final String NAME = "kube-root-ca.crt";
  private static final String DESCRIPTION_ANNOTATION = "kubernetes.io/description";
  private static final String DESCRIPTION =
      "Contains a CA bundle that can be used to verify the kube-apiserver when using internal"
          + " endpoints such as the internal service IP or kubernetes.default.svc. No other usage"
          + " is guaranteed across distributions of Kubernetes clusters.";

  private final Informer namespaces;
  private final Informer configMaps;

  /// The content of the ConfigMaps.
  private volatile ObjectValue data = ObjectValue.empty();

  private volatile Optional<ReconcileQueue> queue = Optional.empty();

  /// The settings, named as kube-controller-manager's flags.
  ///
  /// @param rootCaFile the CA bundle to publish; defaults to the cluster CA
  public record Settings(Optional<Path> rootCaFile) {}

  private RootCaPublisher(PluginContext context) {
    this.namespaces = context.informer(NAMESPACES);
    this.configMaps = context.informer(CONFIG_MAPS);
  }

  public static RootCaPublisher of(Settings settings, PluginContext context) throws SpiException {
    RootCaPublisher publisher = new RootCaPublisher(context);
    Path file =
        settings
            .rootCaFile()
            .or(() -> context.serverKeys().map(keys -> keys.resolve("ca.crt")))
            .orElseThrow(() -> SpiException.misconfigured("root-ca-file: is required"));
    var _ = context.watchFiles(List.of(file), () -> publisher.load(file));
    return publisher;
  }

  /// Reads the certificates, and publishes them again in all namespaces.
  private ObjectValue load(Path file) throws SpiException {
    try {
      data = ObjectValue.of("ca.crt", Value.of(Files.readString(file)));
    } catch (IOException e) {
      throw SpiException.misconfigured("root-ca-file: cannot read " + file + ": " + e.getMessage());
    }
    queue.ifPresent(
        reconcileQueue ->
            namespaces.list("").forEach(found -> reconcileQueue.add(ObjectMeta.key(found))));
    return data;
  }

  @Override
  public void setQueue(ReconcileQueue newQueue) {
    queue = Optional.of(newQueue);
  }

  @Override
  public List<Trigger> triggers() {
    return List.of(
        Trigger.self(NAMESPACES),
        new Trigger(
            CONFIG_MAPS,
            configMap ->
                ObjectMeta.name(configMap).equals(NAME)
                    ? List.of(new ObjectKey("", ObjectMeta.namespace(configMap)))
                    : List.of()));
  }

  @Override
  public Result reconcile(ObjectKey namespace, ControllerClient client) throws SpiException {
    if (namespaces.get(namespace).filter(found -> !ObjectMeta.isBeingDeleted(found)).isEmpty()) {
      return new Result.Done();
    }
    Optional<ObjectValue> existing = configMaps.get(new ObjectKey(namespace.name(), NAME));
    if (existing.isEmpty()) {
      create(namespace.name(), client);
    } else if (!isComplete(existing.get())) {
      var _ = client.update(CONFIG_MAPS, "", completed(existing.get()));
    }
    return new Result.Done();
  }

  private boolean isComplete(ObjectValue configMap) {
    return configMap.object("data").equals(Optional.of(data))
        && ObjectMeta.annotation(configMap, DESCRIPTION_ANNOTATION)
            .filter(description -> !description.isEmpty())
            .isPresent();
  }

  private ObjectValue completed(ObjectValue configMap) {
    return configMap
        .with("data", data)
        .withAt(Value.of(DESCRIPTION), "metadata", "annotations", DESCRIPTION_ANNOTATION);
  }

  private void create(String namespace, ControllerClient client) throws SpiException {
    ObjectValue configMap =
        ObjectValue.builder()
            .put("apiVersion", "v1")
            .put("kind", "ConfigMap")
            .put("metadata", ObjectValue.of("name", Value.of(NAME)))
            .build();
    try {
      var _ = client.create(CONFIG_MAPS, namespace, completed(configMap));
    } catch (ApiFailure e) {
      if (!ApiFailures.isNotFound(e) && !ApiFailures.isNamespaceTerminating(e)) {
        throw e;
      }
    }
  }
}
