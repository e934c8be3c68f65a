package io.binnacle.apis.core.namespace;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.kernel.exchange.Headers;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.operation.OperationDispatcher;
import io.binnacle.kernel.operation.OperationRequest;
import io.binnacle.kernel.operation.Verb;
import io.binnacle.kernel.operation.Warnings;
import io.binnacle.kernel.time.TaskScope;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;

/// Deletes many objects in parallel, so that a store can write several deletions in one batch.
/// Thread-safe.
public final class ParallelDeleter {
  private static final int DELETIONS_AT_ONCE = 32;
  private static final String NO_SUBRESOURCE = "";
  private static final String NO_SUBPATH = "";

  private final OperationDispatcher operations;
  private final TaskScope threads;
  private final UserInfo user;
  private final Semaphore deletions = new Semaphore(DELETIONS_AT_ONCE);

  /// @param user the user who deletes the objects
  public ParallelDeleter(OperationDispatcher operations, TaskScope threads, UserInfo user) {
    this.operations = operations;
    this.threads = threads;
    this.user = user;
  }

  /// Deletes these objects, but not others that were created with the same names in the meantime.
  ///
  /// @return why some of the objects were not deleted; empty when all were
  public String delete(GroupVersionResource resource, List<ObjectValue> objects)
      throws InterruptedException {
    AtomicReference<String> failure = new AtomicReference<>("");
    threads.run(
        starter -> {
          for (ObjectValue object : objects) {
            deletions.acquire();
            // The cause of a failure, such as a webhook, would make the other deletions fail too,
            // and may be slow.
            if (!failure.get().isEmpty()) {
              deletions.release();
              return;
            }
            starter.start(
                () -> {
                  try {
                    delete(resource, object);
                  } catch (ApiException failed) {
                    failure.compareAndSet("", failed.status().message());
                  } finally {
                    deletions.release();
                  }
                });
          }
        });
    return failure.get();
  }

  private void delete(GroupVersionResource resource, ObjectValue object) {
    // Some kinds orphan their dependents by default, and the object would then wait for the garbage
    // collector. There is no need for that, since the dependents are in the namespace too.
    ObjectValue options =
        ObjectValue.builder()
            .put("propagationPolicy", "Background")
            .put(
                "preconditions",
                ObjectValue.of("uid", Value.of(object.text("metadata", "uid").orElse(""))))
            .build();
    try {
      operations.dispatch(
          new OperationRequest(
              Verb.DELETE,
              resource,
              NO_SUBRESOURCE,
              NO_SUBPATH,
              object.text("metadata", "namespace").orElse(""),
              object.text("metadata", "name").orElse(""),
              user,
              Query.none(),
              Headers.none(),
              () -> JsonWriter.write(options),
              Deadline.usual(),
              new Warnings()));
    } catch (ApiException failed) {
      String reason = failed.status().reason();
      if (!reason.equals("NotFound") && !reason.equals("Conflict")) {
        throw failed;
      }
    }
  }
}
