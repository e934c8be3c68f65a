package io.binnacle.cel.step;

import io.binnacle.cel.library.Implementation;
import io.binnacle.cel.value.CelError;
import io.binnacle.cel.value.CelValue;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/// An overload of a function.
///
/// @param parameters the types of its arguments, the receiver of a method first
public record Overload(String id, List<ParameterType> parameters, Implementation implementation) {

  /// Returns the implementation with a check of the arguments' types. The type checker cannot check
  /// those that are known only at run time.
  ///
  /// @param function the name of the function, for the error
  public Implementation withTypeCheck(String function) {
    return switch (implementation) {
      case Implementation.Unary(var body) ->
          new Implementation.Unary(
              value ->
                  parameters.getFirst().accepts(value)
                      ? body.apply(value)
                      : mismatch(function, value));
      case Implementation.Binary(var body) ->
          new Implementation.Binary(
              (one, other) ->
                  parameters.getFirst().accepts(one) && parameters.getLast().accepts(other)
                      ? body.apply(one, other)
                      : mismatch(function, one, other));
      case Implementation.Variadic(var body) ->
          new Implementation.Variadic(
              values -> accepts(values) ? body.apply(values) : mismatch(function, values));
    };
  }

  /// Returns an implementation that calls the first overload whose types fit the arguments.
  ///
  /// @param function the name of the function, for the error
  public static Implementation.Variadic anyOf(String function, List<Overload> overloads) {
    return new Implementation.Variadic(
        values -> {
          for (Overload overload : overloads) {
            if (overload.accepts(values)) {
              return overload.apply(values);
            }
          }
          return mismatch(function, values);
        });
  }

  private boolean accepts(CelValue[] values) {
    if (values.length != parameters.size()) {
      return false;
    }
    for (int i = 0; i < values.length; i++) {
      if (!parameters.get(i).accepts(values[i])) {
        return false;
      }
    }
    return true;
  }

  private CelValue apply(CelValue[] values) {
    return switch (implementation) {
      case Implementation.Unary(var body) -> body.apply(values[0]);
      case Implementation.Binary(var body) -> body.apply(values[0], values[1]);
      case Implementation.Variadic(var body) -> body.apply(values);
    };
  }

  private static CelError mismatch(String function, CelValue... values) {
    return CelError.noOverload(
        Arrays.stream(values)
            .map(CelValue::typeName)
            .collect(Collectors.joining(", ", function + "(", ")")));
  }
}
