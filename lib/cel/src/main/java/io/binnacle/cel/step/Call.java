package io.binnacle.cel.step;

import io.binnacle.cel.library.Implementation;
import io.binnacle.cel.value.CelBool;
import io.binnacle.cel.value.CelError;
import io.binnacle.cel.value.CelNull;
import io.binnacle.cel.value.CelValue;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/// A call of a function or an operator.
public sealed interface Call extends Step {

  /// Returns the step that calls an implementation.
  static Call of(Implementation implementation, List<Step> arguments, ActualCallCost cost) {
    return switch (implementation) {
      case Implementation.Unary(var function) -> new Unary(function, arguments.getFirst(), cost);
      case Implementation.Binary(var function) ->
          new Binary(function, arguments.getFirst(), arguments.getLast(), cost);
      case Implementation.Variadic(var function) ->
          new Variadic(function, arguments.toArray(Step[]::new), cost);
    };
  }

  record Unary(Function<CelValue, CelValue> function, Step argument, ActualCallCost cost)
      implements Call {
    @Override
    public CelValue evaluate(Frame frame) {
      CelValue value = argument.evaluate(frame);
      CelValue result = value instanceof CelError ? value : function.apply(value);
      frame.charge(cost.compute(value, CelNull.NULL, result));
      return result;
    }
  }

  record Binary(
      BiFunction<CelValue, CelValue, CelValue> function, Step left, Step right, ActualCallCost cost)
      implements Call {
    @Override
    public CelValue evaluate(Frame frame) {
      CelValue first = left.evaluate(frame);
      CelValue second = right.evaluate(frame);
      CelValue result;
      if (first instanceof CelError) {
        result = first;
      } else if (second instanceof CelError) {
        result = second;
      } else {
        result = function.apply(first, second);
      }
      frame.charge(cost.compute(first, second, result));
      return result;
    }
  }

  /// A call with any number of arguments. It ends at the first argument that is an error, and then
  /// costs nothing itself unless that was the last argument.
  @SuppressWarnings("ArrayRecordComponent")
  record Variadic(Function<CelValue[], CelValue> function, Step[] arguments, ActualCallCost cost)
      implements Call {
    @Override
    public CelValue evaluate(Frame frame) {
      CelValue[] values = new CelValue[arguments.length];
      for (int i = 0; i < values.length; i++) {
        values[i] = arguments[i].evaluate(frame);
        if (values[i] instanceof CelError) {
          return i == values.length - 1 ? charge(values, values[i], frame) : values[i];
        }
      }
      return charge(values, function.apply(values), frame);
    }

    /// Adds the cost of the call and returns its result.
    private CelValue charge(CelValue[] values, CelValue result, Frame frame) {
      CelValue first = values.length > 0 ? values[0] : CelNull.NULL;
      CelValue second = values.length > 1 ? values[1] : CelNull.NULL;
      frame.charge(cost.compute(first, second, result));
      return result;
    }
  }

  /// `@not_strictly_false`, which returns true for errors, so that `all` and `exists` go on after
  /// one.
  record NotStrictlyFalse(Step argument) implements Call {
    @Override
    public CelValue evaluate(Frame frame) {
      CelValue value = argument.evaluate(frame);
      frame.charge(1);
      return CelBool.of(value != CelBool.FALSE);
    }
  }
}
