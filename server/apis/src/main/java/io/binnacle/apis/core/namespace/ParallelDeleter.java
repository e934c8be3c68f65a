package io.binnacle.apis.core.namespace;

import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.kernel.time.TaskScope;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;

/// Deletes many objects in parallel, so that a store can write several deletions in one batch.
/// Thread-safe.
public final class ParallelDeleter {
  private static final int DELETIONS_AT_ONCE = 32;

  private final ControllerClient client;
  private final TaskScope threads;
  private final Semaphore deletions = new Semaphore(DELETIONS_AT_ONCE);

  public ParallelDeleter(ControllerClient client, TaskScope threads) {
    this.client = client;
    this.threads = threads;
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
                  } catch (ApiFailure failed) {
                    failure.compareAndSet("", failed.status().message());
                  } finally {
                    deletions.release();
                  }
                });
          }
        });
    return failure.get();
  }

  private void delete(GroupVersionResource resource, ObjectValue object) throws ApiFailure {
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
      client.delete(
          resource,
          new ObjectKey(
              object.text("metadata", "namespace").orElse(""),
              object.text("metadata", "name").orElse("")),
          options);
    } catch (ApiFailure failed) {
      String reason = failed.status().reason();
      if (!reason.equals("NotFound") && !reason.equals("Conflict")) {
        throw failed;
      }
    }
  }
}
