package io.binnacle.benchmarks.load;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Creates pods at a fixed rate, deletes each when it runs, and measures the latencies for which
/// SIG Scalability defines SLOs. The rate does not depend on how fast the server responds.
final class PodChurn implements AutoCloseable {
  static final Duration NAMESPACE_LIST_INTERVAL = Duration.ofSeconds(5);
  static final Duration CLUSTER_LIST_INTERVAL = Duration.ofSeconds(60);

  private static final Duration STARTUP_LIMIT = Duration.ofSeconds(60);
  private static final int PODS_PER_READ = 10;

  /// Fewer than the streams that a server allows on one connection.
  private static final int CONCURRENT_CALLS = 90;

  private static final String RUNNING_PODS =
      "/api/v1/pods?watch=true&labelSelector=churn%3Dtrue&fieldSelector=status.phase%3DRunning";
  private static final Pattern POD_NAME = Pattern.compile("\"name\":\"(churn-\\d+)\"");

  private final Workload workload;
  private final ApiClient calls;
  private final ApiClient lists;
  private final RestartingWatch watch;
  private final Semaphore streams = new Semaphore(CONCURRENT_CALLS, true);
  private final Map<String, CountDownLatch> starting = new ConcurrentHashMap<>();
  private final ExecutorService tasks = Executors.newVirtualThreadPerTaskExecutor();
  private final Result result =
      new Result(
          new Latencies(),
          new Latencies(),
          new Latencies(),
          new Latencies(),
          new Latencies(),
          new Latencies());

  /// @param startups from sending the create request until a watch shows the pod as running
  record Result(
      Latencies creates,
      Latencies deletes,
      Latencies gets,
      Latencies namespaceLists,
      Latencies clusterLists,
      Latencies startups) {}

  /// @param workload the pods are created in its namespaces
  PodChurn(ControlPlane server, ExecutorService threads, Workload workload) {
    this.workload = workload;
    this.calls = server.connect(threads);
    this.lists = server.connect(threads);
    String revision = RequestLoad.revision(calls.send("GET", "/api/v1/pods?limit=1", ""));
    this.watch =
        new RestartingWatch(server.connect(threads), RUNNING_PODS, revision, this::onRunning);
  }

  /// Can be called once.
  Result run(int podsPerSecond, Duration duration) throws InterruptedException {
    Deadline end = Deadline.after(duration);
    repeat(
        NAMESPACE_LIST_INTERVAL,
        end,
        i -> result.namespaceLists().time(() -> lists.drain(workload.namespacePath(i) + "/pods")));
    repeat(
        CLUSTER_LIST_INTERVAL,
        end,
        _ -> result.clusterLists().time(() -> lists.drain("/api/v1/pods")));
    for (int i = 0; i < podsPerSecond * duration.toSeconds(); i++) {
      int number = i;
      sleepUntil(end.startNanos() + TimeUnit.SECONDS.toNanos(i) / podsPerSecond);
      tasks.execute(() -> runPod(number));
    }
    tasks.shutdown();
    if (!tasks.awaitTermination(STARTUP_LIMIT.toSeconds(), TimeUnit.SECONDS)) {
      System.err.println("# requests that have not ended count as failed");
    }
    return result;
  }

  /// Sends one request at a time, so that slow lists do not pile up.
  private void repeat(Duration interval, Deadline end, IntConsumer request) {
    tasks.execute(
        () -> {
          try {
            for (int i = 0; !end.hasPassed(); i++) {
              Deadline next = end.atMost(interval);
              request.accept(i);
              Thread.sleep(next.remaining());
            }
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        });
  }

  private static void sleepUntil(long nanoTime) throws InterruptedException {
    TimeUnit.NANOSECONDS.sleep(nanoTime - System.nanoTime());
  }

  private void runPod(int number) {
    String name = "churn-" + number;
    String pods = workload.namespacePath(number) + "/pods";
    String pod =
        "{\"metadata\":{\"name\":\"%s\",\"labels\":{\"churn\":\"true\"}},\"spec\":{%s}}"
            .formatted(name, Workload.CONTAINERS);
    CountDownLatch running = new CountDownLatch(1);
    starting.put(name, running);
    Runnable started = result.startups().start();
    try {
      if (!call(result.creates(), "POST", pods, pod)) {
        return;
      }
      if (running.await(STARTUP_LIMIT.toSeconds(), TimeUnit.SECONDS)) {
        started.run();
      }
      if (number % PODS_PER_READ == 0) {
        call(result.gets(), "GET", pods + "/" + name, "");
      }
      call(result.deletes(), "DELETE", pods + "/" + name, "");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      starting.remove(name);
    }
  }

  /// The wait for a free stream counts as latency.
  private boolean call(Latencies latencies, String method, String path, String body)
      throws InterruptedException {
    Runnable succeeded = latencies.start();
    streams.acquire();
    try {
      calls.send(method, path, body);
      succeeded.run();
      return true;
    } catch (UncheckedIOException | IllegalStateException e) {
      System.err.println("request failed: " + e);
      return false;
    } finally {
      streams.release();
    }
  }

  private void onRunning(String event) {
    Matcher name = POD_NAME.matcher(event);
    CountDownLatch running = name.find() ? starting.get(name.group(1)) : null;
    if (running != null) {
      running.countDown();
    }
  }

  @Override
  public void close() {
    tasks.shutdownNow();
    calls.close();
    lists.close();
    watch.close();
  }
}
