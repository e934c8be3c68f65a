package io.binnacle.structural;

import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.Value;
import io.binnacle.structural.JsonPathStep.Budget;
import io.binnacle.structural.JsonPathStep.Word;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/// A path in Kubernetes' dialect of JSONPath, in which a missing key is no error. Immutable and
/// thread-safe.
///
/// Kubernetes puts the path in braces and reads it as a template. So a path with braces of its own
/// has several parts, and those between `{range PATH}` and `{end}` are repeated for each result.
final class JsonPath {
  private static final int MAX_NESTED_LOOPS = 100;
  private static final Word RANGE = new Word("range");
  private static final Word END = new Word("end");

  private final List<Part> parts = new ArrayList<>();

  private sealed interface Part {
    JsonPathStep path();
  }

  private record Output(JsonPathStep path) implements Part {}

  /// @param bodyEnd the position after the last part that is repeated
  /// @param next the position at which to continue after the loop
  private record Loop(JsonPathStep path, int bodyEnd, int next) implements Part {}

  private record LoopEnd(JsonPathStep path) implements Part {}

  /// Pairs each `range` with its `end`. Any other use of these words fails in the evaluation.
  private JsonPath(List<List<JsonPathStep>> template) {
    Deque<Integer> open = new ArrayDeque<>();
    int afterLastEnd = 0;
    for (List<JsonPathStep> steps : template) {
      if (steps.contains(RANGE)) {
        open.push(parts.size());
        parts.add(new Output(replace(steps, RANGE, (values, _) -> values)));
      } else if (steps.contains(END) && !open.isEmpty()) {
        parts.add(new LoopEnd(replace(steps, END, (_, _) -> List.of())));
        afterLastEnd = parts.size();
        markLoop(open.pop(), afterLastEnd, afterLastEnd);
      } else {
        parts.add(new Output(JsonPathStep.chain(steps)));
      }
    }
    // A loop without an `end` repeats all that follows. What follows the last `end` then runs
    // again.
    for (int start : open) {
      markLoop(start, parts.size(), Math.max(start + 1, afterLastEnd));
    }
  }

  private void markLoop(int start, int bodyEnd, int next) {
    parts.set(start, new Loop(parts.get(start).path(), bodyEnd, next));
  }

  private static JsonPathStep replace(List<JsonPathStep> steps, Word word, JsonPathStep meaning) {
    List<JsonPathStep> replaced = new ArrayList<>(steps);
    replaced.set(steps.indexOf(word), meaning);
    return JsonPathStep.chain(replaced);
  }

  /// Parses a path such as `.status.conditions[?(@.type=="Ready")].status`.
  static JsonPath parse(String path) throws JsonPathException {
    return new JsonPath(JsonPathParser.parse(path));
  }

  /// Returns the results of the first part that has output; an empty list if there is none.
  ///
  /// @throws JsonPathException if any part fails
  List<Value> find(Value data) throws JsonPathException {
    return firstOutput(0, parts.size(), data, 0, new Budget()).orElse(List.of());
  }

  private Optional<List<Value>> firstOutput(int from, int to, Value data, int depth, Budget budget)
      throws JsonPathException {
    if (depth > MAX_NESTED_LOOPS) {
      throw new JsonPathException("too many ranges");
    }
    Optional<List<Value>> first = Optional.empty();
    for (int i = from; i < to; i = parts.get(i) instanceof Loop loop ? loop.next : i + 1) {
      List<Value> results = budget.run(parts.get(i).path(), List.of(data));
      if (parts.get(i) instanceof Loop loop) {
        // A loop over nothing has no output, but its body can still fail.
        for (Value item : results.isEmpty() ? List.<Value>of(NullValue.NULL) : results) {
          Optional<List<Value>> output = firstOutput(i + 1, loop.bodyEnd, item, depth + 1, budget);
          first = first.isEmpty() && !results.isEmpty() ? output : first;
        }
      } else if (parts.get(i) instanceof Output && first.isEmpty()) {
        first = Optional.of(results);
      }
    }
    return first;
  }
}
