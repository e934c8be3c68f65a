package io.binnacle.controllers.bootstraptoken;

import io.binnacle.kinds.token.BootstrapTokenSecret;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedController;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.ConfigMap;
import io.binnacle.views.core.v1.Secret;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Signs the public ConfigMap `cluster-info` with each bootstrap token, so that new nodes can
/// verify the configuration of the cluster.
public final class BootstrapSigner implements TypedController {
  private static final ObjectKey CLUSTER_INFO = new ObjectKey("kube-public", "cluster-info");
  private static final String SIGNATURE_PREFIX = "jws-kubeconfig-";

  private final TypedInformer<ConfigMap> configMaps;
  private final TypedInformer<Secret> secrets;
  private final Clock clock;

  public BootstrapSigner(PluginContext context) {
    this.configMaps = TypedInformer.of(context, ConfigMap.TYPE);
    this.secrets = TypedInformer.of(context, Secret.TYPE);
    this.clock = context.clock();
  }

  @Override
  public List<Trigger> triggers() {
    return List.of(
        Triggers.of(
            ConfigMap.TYPE,
            object -> object.key().equals(CLUSTER_INFO) ? List.of(CLUSTER_INFO) : List.of()),
        Triggers.of(
            Secret.TYPE,
            secret ->
                BootstrapTokenSecret.of(secret.json()).map(_ -> CLUSTER_INFO).stream().toList()));
  }

  @Override
  public Result reconcile(ObjectKey key, TypedClient client) throws SpiException {
    Optional<ConfigMap> found = configMaps.get(key);
    Optional<String> content = found.flatMap(info -> info.data().find("kubeconfig"));
    if (found.isEmpty() || content.isEmpty()) {
      return new Result.Done();
    }
    Instant now = clock.instant();
    List<BootstrapTokenSecret> tokens =
        secrets.list("kube-system").stream()
            .flatMap(secret -> BootstrapTokenSecret.of(secret.json()).stream())
            .filter(token -> token.isForSigning(now))
            .toList();
    Map<String, String> data = new LinkedHashMap<>(found.get().data());
    data.keySet().removeIf(name -> name.startsWith(SIGNATURE_PREFIX));
    for (BootstrapTokenSecret token : tokens) {
      data.put(
          SIGNATURE_PREFIX + token.id(),
          DetachedSignature.of(content.get(), token.id(), token.tokenSecret()));
    }
    if (!data.equals(found.get().data())) {
      client.update(found.get().withData(data));
    }
    return tokens.stream()
        .flatMap(token -> token.expiration().stream())
        .min(Instant::compareTo)
        .<Result>map(end -> new Result.Again(Duration.between(now, end)))
        .orElseGet(Result.Done::new);
  }
}
