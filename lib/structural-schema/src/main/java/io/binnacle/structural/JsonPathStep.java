package io.binnacle.structural;

import io.binnacle.apimachinery.codec.GoStrings;
import io.binnacle.apimachinery.codec.GoValues;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue.FloatNumber;
import io.binnacle.spi.value.NumberValue.IntegerNumber;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/// A function from the values that a [JSONPath][JsonPath] has selected so far to the next ones.
@FunctionalInterface
interface JsonPathStep {
  /// `.*`
  JsonPathStep CHILDREN = forEach((value, _) -> children(value));

  /// `..`: all objects, lists and strings that are not empty, each before what it contains.
  JsonPathStep DESCENDANTS = (values, budget) -> descend(values, budget, new ArrayList<>());

  List<Value> apply(List<Value> values, Budget budget) throws JsonPathException;

  /// Limits one evaluation, because each union can double the results, and each loop the work.
  final class Budget {
    private long remaining = 200_000;

    List<Value> run(JsonPathStep step, List<Value> values) throws JsonPathException {
      List<Value> results = step.apply(values, this);
      spend(1 + results.size());
      return results;
    }

    private void spend(int steps) throws JsonPathException {
      require(steps);
      remaining -= steps;
    }

    private void require(int steps) throws JsonPathException {
      if (steps > remaining) {
        throw new JsonPathException("too many results");
      }
    }
  }

  /// A bare word. It is an error unless [JsonPath] gives it a meaning.
  record Word(String text) implements JsonPathStep {
    @Override
    public List<Value> apply(List<Value> values, Budget budget) throws JsonPathException {
      throw new JsonPathException(
          text.equals("end") ? "not in range, nothing to end" : "unrecognized identifier " + text);
    }
  }

  /// A function of one value.
  @FunctionalInterface
  interface PerValue<T> {
    T apply(Value value, Budget budget) throws JsonPathException;
  }

  private static JsonPathStep forEach(PerValue<List<Value>> selector) {
    return (values, budget) -> {
      List<Value> results = new ArrayList<>();
      for (Value value : values) {
        results.addAll(selector.apply(value, budget));
        budget.require(results.size());
      }
      return results;
    };
  }

  /// Applies each step to the results of the one before.
  static JsonPathStep chain(List<JsonPathStep> steps) {
    return (values, budget) -> {
      List<Value> results = values;
      for (JsonPathStep step : steps) {
        results = budget.run(step, results);
      }
      return results;
    };
  }

  /// `[a,b]`
  static JsonPathStep union(List<JsonPathStep> alternatives) {
    return (values, budget) -> {
      List<Value> results = new ArrayList<>();
      for (JsonPathStep alternative : alternatives) {
        results.addAll(budget.run(alternative, values));
      }
      return results;
    };
  }

  static JsonPathStep constant(Value constant) {
    return (values, _) -> Collections.nCopies(values.size(), constant);
  }

  /// `.name`
  static JsonPathStep member(String name) {
    return forEach(
        (value, _) ->
            value instanceof ObjectValue object
                ? object.get(name).map(List::of).orElse(List.of())
                : List.of());
  }

  /// `[start:end:stride]`, or `[start]` if `isIndex`. Negative positions count from the end.
  static JsonPathStep slice(int start, OptionalInt end, int stride, boolean isIndex) {
    return forEach(
        (value, _) -> {
          if (value == NullValue.NULL) {
            return List.of();
          }
          if (!(value instanceof ListValue list)) {
            throw new JsonPathException(GoValues.type(value) + " is not array or slice");
          }
          int from = position(start, list);
          int to = isIndex ? from + 1 : position(end.orElse(list.size()), list);
          if (from == to) {
            return List.of();
          }
          if (from < 0 || from >= list.size() || to < 0 || to > list.size()) {
            throw new JsonPathException(
                "array index out of bounds: index " + from + ", length " + list.size());
          }
          if (from > to || stride <= 0) {
            throw new JsonPathException("starting index " + from + " is greater than " + to);
          }
          return IntStream.range(0, Math.ceilDiv(to - from, stride))
              .mapToObj(i -> list.get(from + i * stride))
              .toList();
        });
  }

  private static int position(int index, ListValue list) {
    return index < 0 ? list.size() + index : index;
  }

  /// `[?(path)]`: the items for which the path has a result. An error counts as none.
  static JsonPathStep having(JsonPathStep path) {
    return filter(
        (item, budget) -> {
          try {
            return !budget.run(path, List.of(item)).isEmpty();
          } catch (JsonPathException _) {
            return false;
          }
        });
  }

  /// `[?(left operator right)]`. An item for which a side has no result does not pass.
  static JsonPathStep comparing(JsonPathStep left, String operator, JsonPathStep right) {
    return filter(
        (item, budget) -> {
          List<Value> one = budget.run(left, List.of(item));
          List<Value> other = one.isEmpty() ? one : budget.run(right, List.of(item));
          if (!other.isEmpty() && one.size() + other.size() > 2) {
            throw new JsonPathException("can only compare one element at a time");
          }
          return !other.isEmpty() && holds(one.getFirst(), operator, other.getFirst());
        });
  }

  private static JsonPathStep filter(PerValue<Boolean> test) {
    return forEach(
        (value, budget) -> {
          if (!(value instanceof ListValue list)) {
            throw new JsonPathException("cannot be filtered: " + GoValues.type(value));
          }
          List<Value> passed = new ArrayList<>();
          for (Value item : list) {
            if (test.apply(item, budget)) {
              passed.add(item);
            }
          }
          return passed;
        });
  }

  private static boolean holds(Value left, String operator, Value right) throws JsonPathException {
    if (left instanceof BoolValue && !operator.equals("==") && !operator.equals("!=")) {
      throw new JsonPathException("invalid type for comparison");
    }
    int order =
        switch (left) {
          case TextValue a when right instanceof TextValue b ->
              GoStrings.compare(a.text(), b.text());
          case IntegerNumber a when right instanceof IntegerNumber b ->
              Long.compare(a.number(), b.number());
          case FloatNumber a when right instanceof FloatNumber b ->
              Double.compare(a.number(), b.number());
          case BoolValue a when right instanceof BoolValue b -> a.compareTo(b);
          default -> throw new JsonPathException("incompatible types for comparison");
        };
    return switch (operator) {
      case "==" -> order == 0;
      case "!=" -> order != 0;
      case "<" -> order < 0;
      case "<=" -> order <= 0;
      case ">" -> order > 0;
      case ">=" -> order >= 0;
      default -> throw new JsonPathException("unrecognized filter operator " + operator);
    };
  }

  private static List<Value> children(Value value) {
    return switch (value) {
      case ObjectValue object ->
          IntStream.range(0, object.size()).mapToObj(object::valueAt).toList();
      case ListValue list -> list.items();
      default -> List.of();
    };
  }

  private static List<Value> descend(List<Value> values, Budget budget, List<Value> found)
      throws JsonPathException {
    budget.spend(values.size());
    for (Value value : values) {
      List<Value> children = children(value);
      if (value instanceof TextValue text ? !text.text().isEmpty() : !children.isEmpty()) {
        found.add(value);
        descend(children, budget, found);
      }
    }
    return found;
  }
}
