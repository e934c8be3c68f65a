package io.binnacle.apis.core.namespace;

import io.binnacle.controllermanager.time.TaskScope;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;

/// Deletes many objects in parallel, so that a store can write several deletions in one batch.
/// Thread-safe.
public final class ParallelDeleter {
  private static final int DELETIONS_AT_ONCE = 32;

  private final ControllerClient client;
  private final TaskScope threads;

  /// Shared by all calls. Fair, so that a large namespace does not hold up the others.
  private final Semaphore deletions = new Semaphore(DELETIONS_AT_ONCE, /* fair= */ true);

  public ParallelDeleter(ControllerClient client, TaskScope threads) {
    this.client = client;
    this.threads = threads;
  }

  /// Deletes these objects, but not others that were created with the same names in the meantime.
  ///
  /// @return why some of the objects were not deleted; empty when all were
  public String delete(GroupVersionResource resource, List<ObjectValue> objects)
      throws InterruptedException {
    Queue<ObjectValue> pending = new ConcurrentLinkedQueue<>(objects);
    AtomicReference<String> failure = new AtomicReference<>("");
    // A thread for each object would cost more: each would have to grow its stack anew.
    threads.run(
        starter -> {
          for (int i = 0; i < Math.min(objects.size(), DELETIONS_AT_ONCE); i++) {
            starter.start(() -> deletePending(resource, pending, failure));
          }
        });
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    return failure.get();
  }

  private void deletePending(
      GroupVersionResource resource, Queue<ObjectValue> pending, AtomicReference<String> failure) {
    try {
      while (!pending.isEmpty()) {
        deletions.acquire();
        try {
          ObjectValue object = pending.poll();
          if (object != null) {
            delete(resource, object);
          }
        } catch (ApiFailure failed) {
          failure.compareAndSet("", failed.status().message());
          // The cause of a failure, such as a webhook, would make the other deletions fail too,
          // and may be slow.
          pending.clear();
        } finally {
          deletions.release();
        }
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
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
