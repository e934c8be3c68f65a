package io.binnacle.controllers.scheduler.outoftree;

import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.spi.value.ObjectValue;
import java.util.AbstractList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;

/// A node of the scheduler's cache as the SPI shows it, without copying its pods.
record NodeView(NodeInfo info) implements io.binnacle.spi.scheduler.NodeInfo {
  /// Returns a view of nodes, so that a plugin pays only for those that it reads.
  static List<io.binnacle.spi.scheduler.NodeInfo> of(int count, IntFunction<NodeInfo> nodes) {
    return view(count, index -> new NodeView(nodes.apply(index)));
  }

  private static <T> List<T> view(int size, IntFunction<T> items) {
    return new AbstractList<>() {
      @Override
      public T get(int index) {
        return items.apply(Objects.checkIndex(index, size));
      }

      @Override
      public int size() {
        return size;
      }
    };
  }

  @Override
  public ObjectValue node() {
    return info.node().object().json();
  }

  @Override
  public List<ObjectValue> pods() {
    return view(info.pods().size(), index -> info.pods().get(index).object().json());
  }

  @Override
  public long allocatable(String resource) {
    return resource.equals("pods")
        ? info.node().maxPods()
        : info.node().allocatable().get(resource);
  }

  @Override
  public long requested(String resource) {
    return resource.equals("pods") ? info.pods().size() : info.requested().get(resource);
  }
}
