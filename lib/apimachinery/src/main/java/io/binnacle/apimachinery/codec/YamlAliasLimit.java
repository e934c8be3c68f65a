package io.binnacle.apimachinery.codec;

import io.binnacle.apimachinery.yaml.YamlNode;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;

/// Rejects YAML documents whose aliases expand to far more nodes than are written, at the same
/// limits as Kubernetes. Each instance checks one document.
final class YamlAliasLimit {
  /// Documents with fewer nodes through aliases are always accepted.
  private static final long MIN_NODES_THROUGH_ALIASES = 100;

  /// Documents with fewer nodes in all are always accepted.
  private static final long MIN_NODES = 1000;

  private static final double SMALL_DOCUMENT_NODES = 400_000;
  private static final double LARGE_DOCUMENT_NODES = 4_000_000;
  private static final double MAX_RATIO_IF_SMALL = 0.99;
  private static final double MAX_RATIO_IF_LARGE = 0.10;

  /// Several times what a stored object may have. Go has no such limit.
  private static final long MAX_TEXT_THROUGH_ALIASES = 16 << 20;

  private final Set<YamlNode> followed = Collections.newSetFromMap(new IdentityHashMap<>());
  private long nodes;
  private long nodesThroughAliases;
  private long textThroughAliases;

  /// Counts a decoded node.
  void count() throws MalformedException {
    nodes++;
    if (!followed.isEmpty()) {
      nodesThroughAliases++;
    }
    if (nodesThroughAliases > MIN_NODES_THROUGH_ALIASES
        && nodes > MIN_NODES
        && (double) nodesThroughAliases / nodes > maxRatio()) {
      throw excessive();
    }
  }

  /// Counts the text of a scalar: a few aliases of a long one are few nodes and a huge object.
  void countText(String text) throws MalformedException {
    textThroughAliases += followed.isEmpty() ? 0 : text.length();
    if (textThroughAliases > MAX_TEXT_THROUGH_ALIASES) {
      throw excessive();
    }
  }

  private static MalformedException excessive() {
    return new MalformedException("yaml: document contains excessive aliasing");
  }

  /// Enters the target of an alias.
  void follow(YamlNode.Alias alias) throws MalformedException {
    if (!followed.add(alias)) {
      throw new MalformedException("yaml: anchor '" + alias.anchor() + "' value contains itself");
    }
  }

  /// Leaves the target of an alias.
  void leave(YamlNode.Alias alias) {
    followed.remove(alias);
  }

  /// The share that may come through aliases falls linearly from small to large documents.
  private double maxRatio() {
    double size = (nodes - SMALL_DOCUMENT_NODES) / (LARGE_DOCUMENT_NODES - SMALL_DOCUMENT_NODES);
    return MAX_RATIO_IF_SMALL - (MAX_RATIO_IF_SMALL - MAX_RATIO_IF_LARGE) * Math.clamp(size, 0, 1);
  }
}
