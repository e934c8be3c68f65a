package io.binnacle.controllers.certificateauthority;

import static io.binnacle.controllers.common.ExpectedFailure.NAMESPACE_TERMINATING;
import static io.binnacle.controllers.common.ExpectedFailure.NOT_FOUND;
import static io.binnacle.controllers.common.ExpectedFailure.attempt;

import io.binnacle.controllers.common.QueueingController;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.ConfigMap;
import io.binnacle.views.core.v1.Namespace;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Creates the ConfigMap `kube-root-ca.crt` in each namespace, and restores it after changes. Pods
/// mount it together with their token.
public final class RootCaPublisher extends QueueingController {
  private static final String NAME = "kube-root-ca.crt";
  private static final String DESCRIPTION_ANNOTATION = "kubernetes.io/description";
  private static final String DESCRIPTION =
      "Contains a CA bundle that can be used to verify the kube-apiserver when using internal"
          + " endpoints such as the internal service IP or kubernetes.default.svc. No other usage"
          + " is guaranteed across distributions of Kubernetes clusters.";

  private final TypedInformer<Namespace> namespaces;
  private final TypedInformer<ConfigMap> configMaps;

  /// The content of the ConfigMaps.
  private volatile Map<String, String> data = Map.of();

  /// The settings, named as kube-controller-manager's flags.
  ///
  /// @param rootCaFile the CA bundle to publish; defaults to the cluster CA
  public record Settings(Optional<Path> rootCaFile) {}

  private RootCaPublisher(PluginContext context) {
    this.namespaces = TypedInformer.of(context, Namespace.TYPE);
    this.configMaps = TypedInformer.of(context, ConfigMap.TYPE);
  }

  public static RootCaPublisher of(Settings settings, PluginContext context) throws SpiException {
    RootCaPublisher publisher = new RootCaPublisher(context);
    RootCaFile file = RootCaFile.of(settings.rootCaFile(), context);
    context.watchFiles(List.of(file.path()), () -> publisher.load(file));
    return publisher;
  }

  /// Reads the certificates, and publishes them again in all namespaces.
  private Map<String, String> load(RootCaFile file) throws SpiException {
    data = Map.of("ca.crt", file.read());
    if (queue.isConnected()) {
      namespaces.list().forEach(found -> queue.add(found.key()));
    }
    return data;
  }

  @Override
  public List<Trigger> triggers() {
    return List.of(
        Triggers.self(Namespace.TYPE),
        Triggers.of(
            ConfigMap.TYPE,
            configMap ->
                configMap.name().equals(NAME)
                    ? List.of(new ObjectKey("", configMap.namespace()))
                    : List.of()));
  }

  @Override
  public Result reconcile(ObjectKey namespace, TypedClient client) throws SpiException {
    if (namespaces.get(namespace).filter(found -> !found.isBeingDeleted()).isEmpty()) {
      return new Result.Done();
    }
    Optional<ConfigMap> existing = configMaps.get(namespace.name(), NAME);
    if (existing.isEmpty()) {
      create(namespace.name(), client);
    } else if (!isComplete(existing.get())) {
      client.update(completed(existing.get()));
    }
    return new Result.Done();
  }

  private boolean isComplete(ConfigMap configMap) {
    return configMap.data().equals(data)
        && configMap
            .annotation(DESCRIPTION_ANNOTATION)
            .filter(description -> !description.isEmpty())
            .isPresent();
  }

  private ConfigMap completed(ConfigMap configMap) {
    return configMap.withData(data).withAnnotation(DESCRIPTION_ANNOTATION, DESCRIPTION);
  }

  private void create(String namespace, TypedClient client) throws SpiException {

    attempt(
        () -> client.create(namespace, completed(new ConfigMap().withName(NAME))),
        NOT_FOUND,
        NAMESPACE_TERMINATING);
  }
}
