package io.binnacle.compatibility.differential;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Plays random sequences on kube-apiserver and on Binnacle, and prints those that differ.
public final class ApiComparison {
  private static final String SAME = "same";
  private static final String VARIES = "Kubernetes varies";
  private static final String DIFFERENT = "DIFFERENT";

  /// The share of the sequences that any other verdict may have.
  private static final double BUDGET = 0.03;

  /// Go iterates over a small map in its usual order seven times in eight.
  private static final int REPETITIONS = 30;

  /// One sequence of each built-in kind comes with this many of custom resources.
  private static final int CUSTOM_RESOURCE_SHARE = 6;

  private final ObservedServer binnacle;
  private final SequenceRecorder recorder;
  private final Map<String, Integer> verdicts = new ConcurrentSkipListMap<>();
  private final Set<String> signatures = ConcurrentHashMap.newKeySet();
  private final Queue<Sequence> failed = new ConcurrentLinkedQueue<>();
  private final Map<String, Sequence> samples = new ConcurrentSkipListMap<>();

  /// @param lane see [Schedule#run]
  private record Task(String kind, String lane, Supplier<Sequence> recording) {}

  public ApiComparison(ObservedServer binnacle, ObservedServer kubernetes) {
    this.binnacle = binnacle;
    this.recorder = new SequenceRecorder(kubernetes, new ExclusionBudget());
  }

  /// Returns the verdicts and the exclusions that exceed their budgets.
  ///
  /// @param rounds the number of sequences of each kind
  /// @param kinds selects by names such as `apps/v1/deployments` and `custom-resources`
  public List<String> run(long seed, int rounds, Predicate<String> kinds)
      throws InterruptedException, ExecutionException {
    List<Task> all = tasks(seed, rounds);
    List<Task> tasks = all.stream().filter(t -> kinds.test(t.kind())).toList();
    Schedule.run(tasks, Task::lane, task -> judge(task.kind(), task.recording().get()));
    verdicts.forEach((verdict, count) -> System.out.println(verdict + ": " + count));
    System.out.println(recorder.exclusions());
    long budget = (long) Math.ceil(BUDGET * tasks.size());
    Stream<String> exceeded =
        verdicts.entrySet().stream()
            .filter(count -> !count.getKey().equals(SAME))
            .filter(count -> count.getValue() > (count.getKey().equals(DIFFERENT) ? 0 : budget))
            .map(Map.Entry::getKey);
    boolean hasAllKinds = tasks.size() == all.size();
    return Stream.concat(exceeded, recorder.exclusions().exceeded(hasAllKinds).stream()).toList();
  }

  private List<Task> tasks(long seed, int rounds) {
    List<List<Kind>> kinds = Kinds.discover(recorder.reference().administrator());
    List<Task> tasks = new ArrayList<>();
    for (int round = 0; round < rounds; round++) {
      long next = seed + round;
      for (List<Kind> versions : kinds) {
        Kind kind = versions.getFirst();
        tasks.add(new Task(kind.name(), kind.collection(), () -> recorder.builtIn(versions, next)));
      }
      for (int i = 0; i < CUSTOM_RESOURCE_SHARE; i++) {
        long own = next * CUSTOM_RESOURCE_SHARE + i;
        tasks.add(new Task(RandomCrd.NAME, RandomCrd.NAME + i, () -> recorder.customResource(own)));
      }
    }
    return tasks;
  }

  private void judge(String kind, Sequence sequence) {
    Outcome outcome = Outcome.of(sequence, binnacle);
    outcome.documented().forEach(known -> count(known.name()));
    if (!outcome.differs()) {
      if (outcome.documented().isEmpty()) {
        count(SAME);
        samples.putIfAbsent(kind, sequence);
      }
    } else if (isAResultOfKubernetes(outcome)) {
      count(VARIES);
      System.out.println(VARIES + ": " + outcome);
    } else {
      count(DIFFERENT);
      Outcome shown = signatures.add(outcome.signature()) ? shrunk(outcome) : outcome;
      failed.add(shown.played());
      System.out.println(DIFFERENT + ": " + shown);
    }
  }

  private void count(String verdict) {
    verdicts.merge(verdict, 1, Integer::sum);
  }

  /// Whether kube-apiserver, in a repetition, does exactly what Binnacle did in the last step.
  private boolean isAResultOfKubernetes(Outcome outcome) {
    Sequence played = outcome.played();
    return Stream.generate(() -> recorder.again(played, played.steps()).expected().getLast())
        .limit(REPETITIONS)
        .anyMatch(result -> Difference.between(outcome.observed().getLast(), result).isEmpty());
  }

  /// Removes the steps that the difference does not need.
  private Outcome shrunk(Outcome outcome) {
    Outcome shortest = outcome;
    for (int i = outcome.observed().size() - 2; i >= 0; i--) {
      Sequence current = shortest.played();
      List<Step> steps = new ArrayList<>(current.steps());
      if (i >= steps.size() - 1 || (i == 0 && current.target().isCustomResource())) {
        continue;
      }
      steps.remove(i);
      Outcome shorter = Outcome.of(recorder.again(current, steps), binnacle);
      shortest = shorter.signature().equals(outcome.signature()) ? shorter : shortest;
    }
    return shortest;
  }

  /// Writes the sequences that differed, and one of each kind that did not, as recorded tables.
  public void save(Path folder) throws IOException {
    Files.createDirectories(folder);
    Sequence.write(
        failed.stream().sorted(Comparator.comparing(Sequence::name)).toList(),
        folder.resolve("different.jsonl.gz"));
    Sequence.write(List.copyOf(samples.values()), folder.resolve("kinds.jsonl.gz"));
  }
}
