package io.binnacle.server.lifecycle;

/// The order in which the parts of a server are closed. Within a stage, the newest part is first.
public enum ShutdownStage {
  /// Sends clients to other servers. Skipped unless a shutdown delay follows.
  BEFORE_DELAY,

  /// Includes the controllers.
  BACKGROUND_TASKS,

  /// Before the watches, so that no client can watch here again when its watch ends. An informer
  /// lists again if its watch ends at once.
  LISTENER,

  WATCHES,

  /// What must outlive the last request, such as the audit log.
  SERVICES,

  /// The watches of plugins and of the server itself.
  OBSERVERS,

  WATCH_CACHE,

  /// After the server's last write, while its store still runs. Skipped after a failure.
  LEADERSHIP,

  /// The store is the last of them.
  EXTENSIONS,

  METRICS,

  /// All other stages may wait for virtual threads.
  CARRIERS
}
