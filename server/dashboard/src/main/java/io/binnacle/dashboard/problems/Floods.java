package io.binnacle.dashboard.problems;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// Keeps many problems that are alike from hiding others.
final class Floods {
  static final int MAX_WITH_SAME_MESSAGE = 5;
  static final int MAX_WITH_SAME_CAUSE = 10;

  private Floods() {}

  /// Comparable, so that a `HashMap` stays fast if a client chooses messages with equal hash codes.
  private record Key(String resource, String cause, String detail) implements Comparable<Key> {
    private static final Comparator<Key> ORDER =
        Comparator.comparing(Key::resource).thenComparing(Key::cause).thenComparing(Key::detail);

    @Override
    public int compareTo(Key other) {
      return ORDER.compare(this, other);
    }
  }

  /// Merges problems of the same kind and cause, the most similar ones first, and sorts the result.
  static List<Problem> merge(List<Problem> problems) {
    List<Problem> merged = problems.stream().sorted(Problem.ORDER).toList();
    merged = merge(merged, MAX_WITH_SAME_MESSAGE, Problem::message);
    merged = merge(merged, MAX_WITH_SAME_CAUSE, Problem::namespace);
    return merge(merged, MAX_WITH_SAME_CAUSE, _ -> "");
  }

  private static List<Problem> merge(
      List<Problem> sorted, int limit, Function<Problem, String> detail) {
    Map<Key, List<Problem>> groups = new LinkedHashMap<>();
    for (Problem problem : sorted) {
      Key key = new Key(problem.resource(), problem.cause(), detail.apply(problem));
      groups.computeIfAbsent(key, _ -> new ArrayList<>()).add(problem);
    }
    List<Problem> result = new ArrayList<>();
    groups.forEach(
        (key, group) -> result.addAll(group.size() > limit ? List.of(flood(group)) : group));
    result.sort(Problem.ORDER);
    return result;
  }

  private static Problem flood(List<Problem> group) {
    List<Problem> parts =
        group.stream()
            .flatMap(each -> (each.parts().isEmpty() ? List.of(each) : each.parts()).stream())
            .sorted(Problem.ORDER)
            .toList();
    Problem first = parts.getFirst();
    boolean hasOneMessage = parts.stream().allMatch(part -> part.message().equals(first.message()));
    List<Problem.Affected> affected =
        parts.stream().flatMap(part -> part.affected().stream()).toList();
    return new Problem(
        "flood/" + first.id(),
        first.level(),
        first.cause(),
        first.reason(),
        hasOneMessage ? first.message() : "for example: " + first.message(),
        parts.stream().flatMap(part -> part.since().stream()).min(Instant::compareTo),
        first.subject(),
        total(affected),
        parts.stream().mapToLong(Problem::restarts).sum(),
        parts);
  }

  private static Optional<Problem.Affected> total(List<Problem.Affected> all) {
    return all.stream()
        .reduce(
            (sum, next) ->
                sum.hasKindOf(next.example())
                    ? new Problem.Affected(sum.example(), sum.count() + next.count())
                    : sum);
  }

  /// Returns at most `limit` problems, worst first. Kinds take turns, as do the causes of each.
  static List<Problem> limit(List<Problem> sorted, int limit) {
    return varied(varied(sorted, Problem::cause), Problem::resource).stream()
        .limit(limit)
        .sorted(Problem.ORDER)
        .toList();
  }

  /// Returns the first problem with each value of a property, then the second, and so on.
  static List<Problem> varied(List<Problem> problems, Function<Problem, String> property) {
    Map<String, Integer> seen = new HashMap<>();
    List<List<Problem>> turns = new ArrayList<>();
    for (Problem problem : problems) {
      int turn = seen.merge(property.apply(problem), 1, Integer::sum) - 1;
      if (turn == turns.size()) {
        turns.add(new ArrayList<>(1));
      }
      turns.get(turn).add(problem);
    }
    return turns.stream().flatMap(List::stream).toList();
  }
}
