package io.binnacle.compatibility.differential;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Runs sequences at the same time, except those that could affect each other.
final class Schedule {
  /// These run after everything else. Access reviews see the roles of other sequences, a default
  /// class changes their objects, and a generated admission rule can match anything except its own
  /// API group.
  private static final List<String> STAGES =
      List.of(
          ".*/(priority|storage|ingress|runtime)classes|/apis/authorization.k8s.io/.*",
          "/apis/admissionregistration.k8s.io/.*");

  private Schedule() {}

  /// @param collection the collection path of a task's object; tasks with the same one run in turn,
  ///   because they may compete for names, addresses or ports
  static <T> void run(List<T> tasks, Function<T, String> collection, Consumer<T> action)
      throws InterruptedException, ExecutionException {
    Map<Integer, Map<String, List<T>>> stages =
        tasks.stream()
            .collect(
                Collectors.groupingBy(
                    task -> stage(collection.apply(task)),
                    TreeMap::new,
                    Collectors.groupingBy(collection)));
    for (Map<String, List<T>> stage : stages.values()) {
      List<Future<?>> running = new ArrayList<>();
      try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
        stage.values().forEach(lane -> running.add(threads.submit(() -> lane.forEach(action))));
      }
      for (Future<?> lane : running) {
        lane.get();
      }
    }
  }

  private static int stage(String collection) {
    return STAGES.stream().filter(collection::matches).mapToInt(STAGES::indexOf).max().orElse(-1);
  }
}
