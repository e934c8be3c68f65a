package io.binnacle.cel.plugin;

import io.binnacle.cel.Program;
import io.binnacle.cel.step.Evaluator;
import io.binnacle.cel.value.CelBool;
import io.binnacle.cel.value.CelDouble;
import io.binnacle.cel.value.CelError;
import io.binnacle.cel.value.CelInt;
import io.binnacle.cel.value.CelList;
import io.binnacle.cel.value.CelMap;
import io.binnacle.cel.value.CelNull;
import io.binnacle.cel.value.CelString;
import io.binnacle.cel.value.CelUint;
import io.binnacle.cel.value.CelValue;
import io.binnacle.cel.value.JsonValues;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.expression.Expression;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// A compiled expression of a plugin. Immutable and thread-safe.
///
/// @param selections the fields of variables that the expression reads by name
record PluginExpression(
    String text, String resultType, Set<Program.Selection> selections, Evaluator evaluator)
    implements Expression {
  /// The highest cost of one evaluation (`PerCallLimit` upstream).
  static final long LIMIT = 1_000_000;

  @Override
  public boolean reads(String variable, String field) {
    return selections.contains(new Program.Selection(variable, field));
  }

  @Override
  public Value evaluate(Map<String, Value> variables) throws SpiException {
    CelValue result =
        evaluator
            .evaluate(
                name -> Optional.ofNullable(variables.get(name)).map(JsonValues::withEscapedNames),
                LIMIT,
                Thread.currentThread()::isInterrupted)
            .value();
    return toJson(result);
  }

  private Value toJson(CelValue value) throws SpiException {
    return switch (value) {
      case CelNull _ -> NullValue.NULL;
      case CelBool flag -> Value.of(flag == CelBool.TRUE);
      case CelString(String string) -> new TextValue(string);
      case CelInt(long number) -> NumberValue.of(number);
      case CelUint(long number) when number >= 0 -> NumberValue.of(number);
      case CelDouble(double number) when Double.isFinite(number) -> NumberValue.of(number);
      case CelList list -> {
        List<Value> items = new ArrayList<>(list.size());
        for (int i = 0; i < list.size(); i++) {
          items.add(toJson(list.get(i)));
        }
        yield new ListValue(items);
      }
      case CelMap map -> {
        ObjectValue.Builder members = ObjectValue.builder(map.size());
        for (CelValue key : map.keys()) {
          if (!(key instanceof CelString(String name))) {
            throw failure("the key " + key + " of the result is not a string");
          }
          members.append(name, toJson(map.get(key)));
        }
        yield members.build();
      }
      case CelError(String error) -> throw failure(error);
      default ->
          throw failure("a result of type " + value.typeName() + " cannot be converted to JSON");
    };
  }

  private SpiException failure(String error) {
    return PluginExpressionCompiler.failure(
        "expression '" + text + "' resulted in error: " + error);
  }
}
