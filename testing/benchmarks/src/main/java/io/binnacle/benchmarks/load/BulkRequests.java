package io.binnacle.benchmarks.load;

import java.util.concurrent.atomic.AtomicInteger;

/// Creates and deletes many objects, by default four at a time, and retries while the server is
/// overloaded. After the deadline, it sends no further request.
record BulkRequests(ApiClient client, Deadline deadline) {
  private static final int CONCURRENCY = 4;

  /// Runs the task for the numbers from 0 to `count - 1`.
  void forEach(int count, Workers.Task task) throws InterruptedException {
    forEach(count, CONCURRENCY, task);
  }

  void forEach(int count, int concurrency, Workers.Task task) throws InterruptedException {
    AtomicInteger next = new AtomicInteger();
    Workers.run(
        Thread.ofVirtual(),
        concurrency,
        _ -> {
          for (int i = next.getAndIncrement();
              i < count && !deadline.hasPassed();
              i = next.getAndIncrement()) {
            task.run(i);
          }
        });
  }

  void create(String path, String body) throws InterruptedException {
    send("POST", path, body, 409);
  }

  void delete(String path) throws InterruptedException {
    send("DELETE", path, "", 404);
  }

  /// @param alreadyDone the status code if an earlier attempt has succeeded without a response
  private void send(String method, String path, String body, int alreadyDone)
      throws InterruptedException {
    deadline.await(
        () -> {
          int status = client.status(method, path, body);
          if (status == 429 || status >= 500) {
            return false;
          }
          if (status >= 300 && status != alreadyDone) {
            throw new IllegalArgumentException(method + " " + path + ": " + status);
          }
          return true;
        });
  }
}
