package io.binnacle.controllers.nodettl;

import io.binnacle.controllers.common.QueueingController;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.Node;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// Annotates nodes with the time for which their kubelets may cache Secrets and ConfigMaps.
public final class NodeTtlController extends QueueingController {
  private static final String ANNOTATION = "node.alpha.kubernetes.io/ttl";

  /// The key under which the nodes are counted. No node can have this name.
  private static final ObjectKey ALL_NODES = new ObjectKey("", "(all nodes)");

  /// How soon they are counted after a change. Many changes cause one count.
  private static final Duration SOON = Duration.ofMillis(100);

  private final TypedInformer<Node> nodes;
  private volatile KubeletCacheTtl ttl = KubeletCacheTtl.NONE;

  /// Until the nodes are counted, `ttl` must not replace what the previous leader has written.
  private volatile boolean hasCounted;

  public NodeTtlController(PluginContext context) {
    this.nodes = TypedInformer.of(context, Node.TYPE);
  }

  @Override
  public List<Trigger> triggers() {
    return List.of(Triggers.onChange(Node.TYPE, this::nodeChanged));
  }

  private Collection<ObjectKey> nodeChanged(Optional<Node> before, Optional<Node> after) {
    if (!hasCounted || before.isEmpty() || after.isEmpty()) {
      queue.addAfter(ALL_NODES, SOON);
      return List.of();
    }
    return after.filter(node -> !isUpToDate(node)).map(Node::key).stream().toList();
  }

  private boolean isUpToDate(Node node) {
    return node.annotation(ANNOTATION).equals(Optional.of(annotationValue()));
  }

  private String annotationValue() {
    return Integer.toString(ttl.seconds());
  }

  @Override
  public Result reconcile(ObjectKey key, TypedClient client) throws SpiException {
    if (key.equals(ALL_NODES)) {
      List<Node> all = nodes.list();
      ttl = ttl.next(all.size());
      hasCounted = true;
      all.stream().filter(node -> !isUpToDate(node)).forEach(node -> queue.add(node.key()));
      return new Result.Done();
    }
    if (nodes.get(key).filter(node -> !isUpToDate(node)).isPresent()) {
      Node change = Node.of(ObjectValue.empty()).withAnnotation(ANNOTATION, annotationValue());
      client.patch(Node.TYPE, key, "", Patch.merge(change.json()));
    }
    return new Result.Done();
  }
}
