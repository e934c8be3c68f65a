package io.binnacle.controllers.scheduler.outoftree;

import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.framework.NodeFilter;
import io.binnacle.controllers.scheduler.framework.Rejection;
import io.binnacle.spi.scheduler.Filter;
import java.util.List;
import java.util.Optional;

/// The filter of a drop-in plugin for one pod.
record FilterAdapter(Filter filter, PluginCalls calls) implements NodeFilter {
  @Override
  public Optional<Rejection> check(NodeInfo node) {
    return calls.call(
        "running %s filter plugin",
        () ->
            filter
                .filter(new NodeView(node))
                .map(found -> new Rejection(List.of(found.reason()), found.isUnresolvable())));
  }

  @Override
  public boolean isThreadSafe() {
    return false;
  }

  @Override
  public NodeFilter withPod(PodInfo other, NodeInfo node) {
    return calls.call(
        "running AddPod on PreFilter plugin %s",
        () -> new FilterAdapter(filter.addPod(other.object().json(), new NodeView(node)), calls));
  }

  @Override
  public NodeFilter withoutPod(PodInfo other, NodeInfo node) {
    return calls.call(
        "running RemovePod on PreFilter plugin %s",
        () ->
            new FilterAdapter(filter.removePod(other.object().json(), new NodeView(node)), calls));
  }
}
