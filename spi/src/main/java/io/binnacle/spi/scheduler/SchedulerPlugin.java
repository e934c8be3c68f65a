package io.binnacle.spi.scheduler;

/// A plugin of the scheduler: a [FilterPlugin], a [ScorePlugin], or both.
///
/// A profile in the `KubeSchedulerConfiguration` enables the plugin by its factory's name, at
/// `multiPoint`, `filter` or `score`. Each such profile has its own instance. Only the leader runs
/// the scheduler, and a new leader creates new instances. An instance that implements
/// [io.binnacle.spi.Lifecycle] is started before the first pod and closed after the last one.
///
/// **Threads.** The scheduler calls its plugins, and the filters and scorers that they return, from
/// one thread at a time, so they need no locks. No other pod is scheduled during a call: do not
/// block, and read other objects from [io.binnacle.spi.PluginContext#informer], which must be
/// requested when the plugin is created.
///
/// **Errors.** If a method throws an exception, the server logs it and the pod's attempt fails: the
/// pod gets a `FailedScheduling` Event and the reason `SchedulerError`, and is retried after a
/// backoff. Other pods are not affected.
///
/// A plugin that keeps pods off nodes in maintenance and prefers nodes with few pods:
///
/// ```java
/// final class Maintenance implements FilterPlugin, ScorePlugin {
///   public Optional<Filter> preFilter(ObjectValue pod, List<NodeInfo> nodes) {
///     return Optional.of(
///         node ->
///             node.node().hasTextAt("true", "metadata", "annotations", "example.com/maintenance")
///                 ? Optional.of(Rejection.unresolvable("node(s) were in maintenance"))
///                 : Optional.empty());
///   }
///
///   public Optional<Scorer> preScore(ObjectValue pod, List<NodeInfo> nodes) {
///     return Optional.of(node -> Math.max(0, Scorer.MAX_SCORE - node.pods().size()));
///   }
/// }
/// ```
public sealed interface SchedulerPlugin permits FilterPlugin, ScorePlugin {}
