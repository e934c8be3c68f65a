package io.binnacle.cel.plugin;

import io.binnacle.cel.Compilation;
import io.binnacle.cel.DeclaredType;
import io.binnacle.cel.Environment;
import io.binnacle.cel.Program;
import io.binnacle.cel.ScalarTypes;
import io.binnacle.cel.step.Evaluator;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.expression.Expression;
import io.binnacle.spi.expression.ExpressionCompiler;
import io.binnacle.spi.expression.ExpressionType;
import io.binnacle.spi.model.KubernetesVersion;
import java.util.HashMap;
import java.util.Map;

/// Compiles the expressions of plugins. Immutable and thread-safe.
public final class PluginExpressionCompiler implements ExpressionCompiler {
  private final Environment environment;

  /// @param variables the types of the variables that the expressions can read, by name
  public PluginExpressionCompiler(
      KubernetesVersion version, Map<String, ExpressionType> variables) {
    Map<String, DeclaredType> declared = new HashMap<>();
    variables.forEach((name, type) -> declared.put(name, toDeclaredType(type)));
    environment = Environment.of(version, declared, Environment.Extra.NONE);
  }

  private static DeclaredType toDeclaredType(ExpressionType type) {
    return switch (type) {
      case ExpressionType.Scalar scalar ->
          switch (scalar) {
            case ANY -> ScalarTypes.ANY;
            case DYN -> ScalarTypes.DYN;
            case BOOL -> ScalarTypes.BOOL;
            case INT -> ScalarTypes.INT;
            case DOUBLE -> ScalarTypes.DOUBLE;
            case STRING -> ScalarTypes.STRING;
          };
      case ExpressionType.ListOf(ExpressionType element) ->
          new DeclaredType.ListType(toDeclaredType(element), DeclaredType.UNLIMITED);
      case ExpressionType.MapOf(ExpressionType value) ->
          new DeclaredType.MapType(
              ScalarTypes.STRING, toDeclaredType(value), DeclaredType.UNLIMITED);
      case ExpressionType.ObjectOf(String name, Map<String, ExpressionType> fields) -> {
        Map<String, DeclaredType> declared = new HashMap<>();
        fields.forEach((field, fieldType) -> declared.put(field, toDeclaredType(fieldType)));
        yield DeclaredType.ObjectType.of(name, declared);
      }
    };
  }

  @Override
  public Expression compile(String text) throws SpiException {
    return compile(environment, text);
  }

  static PluginExpression compile(Environment environment, String text) throws SpiException {
    return switch (environment.compile(text)) {
      case Compilation.Refused(String listing) -> throw failure("compilation failed: " + listing);
      case Compilation.Compiled(Program program) ->
          switch (program.instantiate()) {
            case Program.Instantiation.Failed(String error) ->
                throw failure("program instantiation failed: " + error);
            case Program.Instantiation.Ready(Evaluator evaluator) ->
                new PluginExpression(text, program.resultType(), program.selections(), evaluator);
          };
    };
  }

  static SpiException failure(String message) {
    return new SpiException(ErrorKind.CALLER, "EXPRESSION", message);
  }
}
