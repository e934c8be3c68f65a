package io.binnacle.server.context;

import io.binnacle.apis.BuiltInApis;
import io.binnacle.controllermanager.client.LoopbackClient;
import io.binnacle.discovery.ServerVersion;
import io.binnacle.files.FileWatcher;
import io.binnacle.kernel.catalog.LiveCatalog;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.metrics.Metrics;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.kernel.registry.CachedObjectReader;
import io.binnacle.kernel.time.BackgroundTasks;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.options.ServerEnvironment;
import io.binnacle.options.ServerNames;
import io.binnacle.options.ServerOptions;
import io.binnacle.server.extension.Extensions;
import io.binnacle.server.lifecycle.PostStartHooks;
import io.binnacle.server.lifecycle.ServerLifecycle;
import io.binnacle.spi.model.UserInfo;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.random.RandomGenerator;

/// What a server has before its start begins, and all steps of the start use.
///
/// @param builtIn the built-in resources, which never change
/// @param catalog the current resources
/// @param objects for the server's own reads
/// @param client for the server's own requests
public record ServerContext(
    ServerOptions options,
    ServerNames names,
    ServerEnvironment environment,
    RandomGenerator random,
    Metrics metrics,
    FeatureMetrics featureMetrics,
    FileWatcher fileWatcher,
    ResourceCatalog builtIn,
    LiveCatalog catalog,
    CachedObjectReader objects,
    LoopbackClient client,
    PluginRegistry plugins,
    Extensions extensions,
    BackgroundTasks background,
    PostStartHooks hooks,
    MemoryShortage memoryShortage,
    ServerLifecycle lifecycle) {
  /// The user for the server's own requests.
  public static final UserInfo SELF =
      UserInfo.of("system:apiserver", UserInfo.MASTERS, UserInfo.ALL_AUTHENTICATED);

  public static ServerContext create(
      ServerOptions options,
      PluginRegistry plugins,
      ServerEnvironment environment,
      ServerLifecycle lifecycle) {
    RandomGenerator random = new SecureRandom();
    Metrics metrics = new Metrics(MetricHelp.load());
    metrics.showVersion(ServerVersion.labels());
    FileWatcher fileWatcher = new FileWatcher(metrics.meters("file"));
    LiveCatalog catalog = new LiveCatalog(BuiltInApis.catalog());
    CachedObjectReader objects = new CachedObjectReader(catalog, environment.time());
    catalog.onChange(objects::wakeWatches);
    LoopbackClient client = new LoopbackClient(objects);
    return new ServerContext(
        options,
        new ServerNames(options),
        environment,
        random,
        metrics,
        FeatureMetrics.register(metrics),
        fileWatcher,
        catalog.get(),
        catalog,
        objects,
        client,
        plugins,
        new Extensions(
            options, plugins, environment, random, metrics, client, fileWatcher, lifecycle::fail),
        new BackgroundTasks(),
        new PostStartHooks(),
        new MemoryShortage(),
        lifecycle);
  }

  public ServerTime time() {
    return environment.time();
  }

  public Clock clock() {
    return time().clock();
  }
}
