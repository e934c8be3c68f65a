package io.binnacle.controllers.scheduler;

import io.binnacle.spi.Lifecycle;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.scheduler.Filter;
import io.binnacle.spi.scheduler.FilterPlugin;
import io.binnacle.spi.scheduler.NodeInfo;
import io.binnacle.spi.scheduler.Rejection;
import io.binnacle.spi.scheduler.SchedulerPlugin;
import io.binnacle.spi.scheduler.SchedulerPluginFactory;
import io.binnacle.spi.scheduler.ScorePlugin;
import io.binnacle.spi.scheduler.Scorer;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/// Offers the scheduler plugin `exclusive-app`. It counts the pods of one app in the cluster, lets
/// no pod run while there are any or while a ConfigMap exists, and scores nodes by their label
/// `score`.
public final class ExclusiveAppPlugin implements Plugin {
  static final GroupVersionResource CONFIG_MAPS = GroupVersionResource.core("configmaps");

  /// @param app the value of the label `app`
  public record Config(String app) {}

  @Override
  public List<SchedulerPluginFactory<?>> schedulerPlugins() {
    return List.of(new Factory());
  }

  private static final class Factory implements SchedulerPluginFactory<Config> {
    @Override
    public String name() {
      return "exclusive-app";
    }

    @Override
    public Class<Config> configType() {
      return Config.class;
    }

    @Override
    public SchedulerPlugin create(Config config, PluginContext context) {
      return new ExclusiveApp(config.app(), context.informer(CONFIG_MAPS), new AtomicBoolean());
    }
  }

  private record ExclusiveApp(String app, Informer configMaps, AtomicBoolean isStarted)
      implements FilterPlugin, ScorePlugin, Lifecycle {
    @Override
    public void start() {
      isStarted.set(true);
    }

    @Override
    public List<GroupVersionResource> watchedResources() {
      return List.of(CONFIG_MAPS);
    }

    @Override
    public Optional<Filter> preFilter(ObjectValue pod, List<NodeInfo> nodes) {
      if (pod.hasTextAt("broken", "metadata", "labels", "app")) {
        throw new IllegalStateException("a bug");
      }
      if (!isStarted.get() || !configMaps.list("default").isEmpty()) {
        return Optional.of(_ -> Optional.of(Rejection.unresolvable("were frozen")));
      }
      return Optional.of(
          new Count(
              this,
              nodes.stream().flatMap(node -> node.pods().stream()).filter(this::counts).count()));
    }

    boolean counts(ObjectValue pod) {
      return pod.hasTextAt(app, "metadata", "labels", "app")
          && pod.text("metadata", "annotations", "shared").isEmpty();
    }

    @Override
    public Optional<Scorer> preScore(ObjectValue pod, List<NodeInfo> nodes) {
      return Optional.of(
          node -> Long.parseLong(node.node().text("metadata", "labels", "score").orElse("0")));
    }
  }

  private record Count(ExclusiveApp plugin, long count) implements Filter {
    @Override
    public Optional<Rejection> filter(NodeInfo node) {
      return count == 0 ? Optional.empty() : Optional.of(Rejection.resolvable("were taken"));
    }

    @Override
    public Filter addPod(ObjectValue other, NodeInfo node) {
      return plugin.counts(other) ? new Count(plugin, count + 1) : this;
    }

    @Override
    public Filter removePod(ObjectValue other, NodeInfo node) {
      return plugin.counts(other) ? new Count(plugin, count - 1) : this;
    }
  }
}
