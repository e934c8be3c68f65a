package io.binnacle.structural;

import io.binnacle.apimachinery.codec.GoStrings;
import io.binnacle.apimachinery.codec.GoValues;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import io.binnacle.structural.JsonPathNode.Filter;
import io.binnacle.structural.JsonPathNode.Sequence;
import io.binnacle.structural.JsonPathNode.Slice;
import java.util.ArrayList;
import java.util.List;

/// A JSONPath template, evaluated as client-go's package `jsonpath` does when it allows missing
/// keys. Immutable and thread-safe.
final class JsonPath {
  private final List<JsonPathNode> nodes;

  private JsonPath(List<JsonPathNode> nodes) {
    this.nodes = nodes;
  }

  /// Parses a path such as `.status.conditions[?(@.type=="Ready")].status`.
  static JsonPath parse(String path) throws JsonPathException {
    return new JsonPath(JsonPathParser.parse("{" + path + "}"));
  }

  /// Returns the results of the template's first part; an empty list if it has none.
  List<Value> find(Value data) throws JsonPathException {
    List<List<Value>> all = new Evaluation(nodes).results(data, 0);
    return all.isEmpty() ? List.of() : all.getFirst();
  }

  /// The state of one evaluation: the loops between `range` and `end`. Confined to one call.
  private static final class Evaluation {
    /// Each union may double the results, and each loop the work. No column needs nearly as much.
    private static final int MAX_STEPS = 200_000;

    private static final int MAX_OPEN_RANGES = 100;

    private final List<JsonPathNode> nodes;

    /// The `range` keywords whose loops have not started yet.
    private int pendingRanges;

    /// The loops that are running.
    private int openRanges;

    /// The `end` keywords whose loops have not stopped yet.
    private int pendingEnds;

    /// The position of the last `end` that stopped a loop.
    private int lastEnd = -1;

    private long steps;

    Evaluation(List<JsonPathNode> nodes) {
      this.nodes = nodes;
    }

    /// Evaluates the nodes from a position on, up to the end of the current loop.
    List<List<Value>> results(Value data, int from) throws JsonPathException {
      List<List<Value>> all = new ArrayList<>();
      for (int i = from; i < nodes.size(); i++) {
        List<Value> found = evaluate(List.of(data), nodes.get(i));
        if (pendingEnds > 0 && pendingEnds <= openRanges) {
          pendingEnds--;
          lastEnd = i;
          break;
        }
        if (pendingRanges == 0) {
          all.add(found);
          continue;
        }
        pendingRanges--;
        openRanges++;
        if (openRanges > MAX_OPEN_RANGES) {
          throw new JsonPathException("too many ranges");
        }
        for (Value value : found) {
          all.addAll(results(value, i + 1));
        }
        if (found.isEmpty()) {
          // Without results, the nodes of the loop are still evaluated, to find its `end`.
          results(NullValue.NULL, i + 1);
        }
        openRanges--;
        i = Math.max(i, lastEnd);
      }
      return all;
    }

    private List<Value> evaluate(List<Value> input, JsonPathNode node) throws JsonPathException {
      List<Value> results = new ArrayList<>();
      switch (node) {
        case Sequence(List<JsonPathNode> parts) -> {
          results = input;
          for (JsonPathNode part : parts) {
            results = evaluate(results, part);
          }
        }
        case JsonPathNode.Literal(Value value) -> {
          for (int i = 0; i < input.size(); i++) {
            results.add(value);
          }
        }
        case JsonPathNode.Member(String name) -> {
          for (Value value : input) {
            if (value instanceof ObjectValue object) {
              object.get(name).ifPresent(results::add);
            }
          }
        }
        case JsonPathNode.Wildcard _ -> {
          for (Value value : input) {
            results.addAll(children(value));
          }
        }
        case JsonPathNode.Descendants _ -> addDescendants(input, results);
        case Slice slice -> {
          for (Value value : input) {
            if (value != NullValue.NULL) {
              addSlice(value, slice, results);
            }
          }
        }
        case JsonPathNode.Union(List<Sequence> parts) -> {
          for (Sequence part : parts) {
            results.addAll(evaluate(input, part));
          }
        }
        case Filter filter -> {
          for (Value value : input) {
            addFiltered(value, filter, results);
          }
        }
        case JsonPathNode.Keyword(String word) -> {
          switch (word) {
            case "range" -> {
              pendingRanges++;
              results = input;
            }
            case "end" -> {
              if (openRanges == 0) {
                throw new JsonPathException("not in range, nothing to end");
              }
              pendingEnds++;
            }
            default -> throw new JsonPathException("unrecognized identifier " + word);
          }
        }
      }
      countSteps(1 + results.size());
      return results;
    }

    private void countSteps(int count) throws JsonPathException {
      steps += count;
      if (steps > MAX_STEPS) {
        throw new JsonPathException("too many results");
      }
    }

    private static List<Value> children(Value value) {
      return switch (value) {
        case ObjectValue object -> {
          List<Value> members = new ArrayList<>(object.size());
          for (int i = 0; i < object.size(); i++) {
            members.add(object.valueAt(i));
          }
          yield members;
        }
        case ListValue list -> list.items();
        default -> List.of();
      };
    }

    /// Adds all objects, lists and strings that are not empty, each before what it contains.
    private void addDescendants(List<Value> input, List<Value> results) throws JsonPathException {
      countSteps(input.size());
      for (Value value : input) {
        List<Value> inner = children(value);
        if (!inner.isEmpty() || (value instanceof TextValue text && !text.text().isEmpty())) {
          results.add(value);
          addDescendants(inner, results);
        }
      }
    }

    private static void addSlice(Value value, Slice slice, List<Value> results)
        throws JsonPathException {
      if (!(value instanceof ListValue list)) {
        throw new JsonPathException(GoValues.type(value) + " is not array or slice");
      }
      int size = list.size();
      int start = slice.start() < 0 ? slice.start() + size : slice.start();
      int end = slice.single() ? start + 1 : slice.end().orElse(size);
      end += end < 0 ? size : 0;
      if (start == end) {
        return;
      }
      if (start < 0 || start >= size || end < 0 || end > size) {
        throw new JsonPathException(
            "array index out of bounds: index " + start + ", length " + size);
      }
      int step = slice.step().orElse(1);
      if (start > end || step <= 0) {
        throw new JsonPathException("starting index " + start + " is greater than " + end);
      }
      for (long i = start; i < end; i += step) {
        results.add(list.get((int) i));
      }
    }

    private void addFiltered(Value value, Filter filter, List<Value> results)
        throws JsonPathException {
      if (!(value instanceof ListValue list)) {
        throw new JsonPathException("cannot be filtered: " + GoValues.type(value));
      }
      for (Value item : list) {
        if (filter.operator().isEmpty() ? exists(item, filter.left()) : passes(item, filter)) {
          results.add(item);
        }
      }
    }

    private boolean exists(Value item, Sequence path) {
      try {
        return !evaluate(List.of(item), path).isEmpty();
      } catch (JsonPathException _) {
        return false;
      }
    }

    private boolean passes(Value item, Filter filter) throws JsonPathException {
      List<Value> left = evaluate(List.of(item), filter.left());
      if (left.isEmpty()) {
        return false;
      }
      List<Value> right = evaluate(List.of(item), filter.right());
      if (right.isEmpty()) {
        return false;
      }
      if (left.size() > 1 || right.size() > 1) {
        throw new JsonPathException("can only compare one element at a time");
      }
      return comparisonHolds(left.getFirst(), filter.operator(), right.getFirst());
    }

    private static boolean comparisonHolds(Value left, String operator, Value right)
        throws JsonPathException {
      if (operator.equals("==") || operator.equals("!=")) {
        return operator.equals("==") == (order(left, right) == 0);
      }
      if (left instanceof BoolValue) {
        throw new JsonPathException("invalid type for comparison");
      }
      int order = order(left, right);
      return switch (operator) {
        case "<" -> order < 0;
        case ">" -> order > 0;
        case "<=" -> order <= 0;
        case ">=" -> order >= 0;
        default -> throw new JsonPathException("unrecognized filter operator " + operator);
      };
    }

    private static int order(Value left, Value right) throws JsonPathException {
      if (left instanceof TextValue one && right instanceof TextValue other) {
        return GoStrings.compare(one.text(), other.text());
      }
      if (left instanceof NumberValue.IntegerNumber one
          && right instanceof NumberValue.IntegerNumber other) {
        return Long.compare(one.number(), other.number());
      }
      if (left instanceof NumberValue.FloatNumber one
          && right instanceof NumberValue.FloatNumber other) {
        return Double.compare(one.number(), other.number());
      }
      if (left instanceof BoolValue one && right instanceof BoolValue other) {
        return one.compareTo(other);
      }
      throw new JsonPathException("incompatible types for comparison");
    }
  }
}
