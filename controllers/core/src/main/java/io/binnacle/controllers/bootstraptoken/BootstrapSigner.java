package io.binnacle.controllers.bootstraptoken;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.kinds.token.BootstrapTokenSecret;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Signs the public ConfigMap `cluster-info` with each bootstrap token, so that new nodes can
/// verify the configuration of the cluster.
public final class BootstrapSigner implements Controller {
  private static final GroupVersionResource CONFIG_MAPS = GroupVersionResource.core("configmaps");
  private static final ObjectKey CLUSTER_INFO = new ObjectKey("kube-public", "cluster-info");
  private static final String SIGNATURE_PREFIX = "jws-kubeconfig-";

  private final Informer configMaps;
  private final Informer secrets;
  private final Clock clock;

  public BootstrapSigner(PluginContext context) {
    this.configMaps = context.informer(CONFIG_MAPS);
    this.secrets = context.informer(BootstrapTokenSecret.SECRETS);
    this.clock = context.clock();
  }

  @Override
  public List<Trigger> triggers() {
    return List.of(
        new Trigger(
            CONFIG_MAPS,
            object ->
                ObjectMeta.key(object).equals(CLUSTER_INFO) ? List.of(CLUSTER_INFO) : List.of()),
        new Trigger(
            BootstrapTokenSecret.SECRETS,
            secret -> BootstrapTokenSecret.of(secret).map(_ -> CLUSTER_INFO).stream().toList()));
  }

  @Override
  public Result reconcile(ObjectKey key, ControllerClient client) throws SpiException {
    Optional<ObjectValue> found = configMaps.get(key);
    Optional<String> content = found.flatMap(info -> info.text("data", "kubeconfig"));
    if (found.isEmpty() || content.isEmpty()) {
      return new Result.Done();
    }
    Instant now = clock.instant();
    List<BootstrapTokenSecret> tokens =
        secrets.list("kube-system").stream()
            .flatMap(secret -> BootstrapTokenSecret.of(secret).stream())
            .filter(token -> token.isForSigning(now))
            .toList();
    ObjectValue before = found.get().object("data").orElse(ObjectValue.empty());
    ObjectValue data = withoutSignatures(before);
    for (BootstrapTokenSecret token : tokens) {
      data =
          data.with(
              SIGNATURE_PREFIX + token.id(),
              Value.of(DetachedSignature.of(content.get(), token.id(), token.tokenSecret())));
    }
    if (!data.equals(before)) {
      var _ = client.update(CONFIG_MAPS, "", found.get().with("data", data));
    }
    return tokens.stream()
        .flatMap(token -> token.expiration().stream())
        .min(Instant::compareTo)
        .<Result>map(end -> new Result.Again(Duration.between(now, end)))
        .orElseGet(Result.Done::new);
  }

  private static ObjectValue withoutSignatures(ObjectValue data) {
    ObjectValue unsigned = data;
    for (String name : data.names()) {
      if (name.startsWith(SIGNATURE_PREFIX)) {
        unsigned = unsigned.without(name);
      }
    }
    return unsigned;
  }
}
