package io.binnacle.controllermanager.fence;

import io.binnacle.controllermanager.time.TaskScope;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;
import io.binnacle.threads.RequestContext;
import java.util.function.Function;

/// Lets commits through only while this server is the leader. A fence applies to a thread and is no
/// part of a request, so a client cannot set one. Thread-safe.
@FunctionalInterface
public interface WriteFence {
  /// Returns the fence of a server that is not the leader.
  static WriteFence closed() {
    return (_, _) -> {
      throw Term.deposed();
    };
  }

  /// Commits to the store, unless this server was deposed.
  ///
  /// @throws io.binnacle.apimachinery.error.ApiException 503 if this server was deposed; nothing
  ///   was written
  CommitResult commit(Store store, Commit commit) throws StorageException;

  /// Returns a request handler whose commits pass this fence.
  default <T, R> Function<T, R> guard(Function<T, R> handler) {
    return request -> FencedStore.bind(this).call(() -> handler.apply(request));
  }

  /// Returns a scope in which the commits of the work and of all its tasks pass this fence.
  default TaskScope guardTasks(TaskScope scope) {
    return work -> {
      RequestContext fenced = FencedStore.bind(this);
      fenced.call(
          () -> {
            scope.run(starter -> work.run(task -> starter.start(() -> fenced.run(task))));
            return true;
          });
    };
  }
}
