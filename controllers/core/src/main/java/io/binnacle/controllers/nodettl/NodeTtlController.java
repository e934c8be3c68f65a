package io.binnacle.controllers.nodettl;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.Nodes;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ChangeTrigger;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.controller.ReconcileQueue;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// Annotates nodes with the time for which their kubelets may cache Secrets and ConfigMaps.
public final class NodeTtlController implements Controller {
  private static final String ANNOTATION = "node.alpha.kubernetes.io/ttl";

  /// The key under which the nodes are counted. No node can have this name.
  private static final ObjectKey ALL_NODES = new ObjectKey("", "(all nodes)");

  /// How soon they are counted after a change. Many changes cause one count.
  private static final Duration SOON = Duration.ofMillis(100);

  private final Informer nodes;
  private volatile KubeletCacheTtl ttl = KubeletCacheTtl.NONE;
  private Optional<ReconcileQueue> queue = Optional.empty();

  public NodeTtlController(PluginContext context) {
    this.nodes = context.informer(Nodes.RESOURCE);
  }

  @Override
  public void setQueue(ReconcileQueue queue) {
    this.queue = Optional.of(queue);
  }

  @Override
  public List<ChangeTrigger> changeTriggers() {
    return List.of(new ChangeTrigger(Nodes.RESOURCE, this::nodeChanged));
  }

  private Collection<ObjectKey> nodeChanged(
      Optional<ObjectValue> before, Optional<ObjectValue> after) {
    if (before.isEmpty() || after.isEmpty()) {
      queue.ifPresent(keys -> keys.addAfter(ALL_NODES, SOON));
      return List.of();
    }
    return after.filter(node -> !isUpToDate(node)).map(ObjectMeta::key).stream().toList();
  }

  private boolean isUpToDate(ObjectValue node) {
    return ObjectMeta.annotation(node, ANNOTATION).equals(Optional.of(annotationValue()));
  }

  private String annotationValue() {
    return Integer.toString(ttl.seconds());
  }

  @Override
  public Result reconcile(ObjectKey key, ControllerClient client) throws SpiException {
    if (key.equals(ALL_NODES)) {
      List<ObjectValue> all = nodes.list("");
      ttl = ttl.next(all.size());
      all.stream()
          .filter(node -> !isUpToDate(node))
          .forEach(node -> queue.ifPresent(keys -> keys.add(ObjectMeta.key(node))));
      return new Result.Done();
    }
    if (nodes.get(key).filter(node -> !isUpToDate(node)).isPresent()) {
      ObjectValue change =
          ObjectValue.empty()
              .withAt(Value.of(annotationValue()), "metadata", "annotations", ANNOTATION);
      var _ = client.patch(Nodes.RESOURCE, key, "", Patch.merge(change));
    }
    return new Result.Done();
  }
}
