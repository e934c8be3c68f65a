package io.binnacle.admissionpolicy;

import io.binnacle.cel.AdmissionVariables;
import io.binnacle.cel.Compilation;
import io.binnacle.cel.DeclaredType;
import io.binnacle.cel.Program;
import io.binnacle.cel.ScalarTypes;
import io.binnacle.cel.step.Evaluator;
import java.util.List;
import org.slf4j.LoggerFactory;

/// An expression of a policy or a webhook that was compiled once for all requests. Immutable and
/// thread-safe.
sealed interface CompiledExpression {

  /// Returns the expression as the policy has it.
  String text();

  /// An expression that can be evaluated.
  ///
  /// @param type the type of the result, for the declaration of a variable with this expression
  /// @param readsNamespace whether it reads `namespaceObject`
  record Ready(String text, Evaluator evaluator, DeclaredType type, boolean readsNamespace)
      implements CompiledExpression {}

  /// An expression that does not compile. Validation refuses those, but a later version of the
  /// server may have stored it.
  record Failed(String text, String error) implements CompiledExpression {}

  /// Compiles an expression. Never throws: an exception would end the thread that compiles
  /// policies, and later changes of policies would have no effect.
  ///
  /// @param results the types that the expression may have; empty if all
  static CompiledExpression of(String text, AdmissionVariables variables, List<String> results) {
    try {
      return compile(text, variables, results);
    } catch (RuntimeException | StackOverflowError e) {
      LoggerFactory.getLogger(CompiledExpression.class)
          .atError()
          .addKeyValue("expression", text)
          .addKeyValue("cause", e)
          .log("cannot compile a CEL expression; its evaluation will fail");
      return new Failed(text, "internal error: " + e);
    }
  }

  private static CompiledExpression compile(
      String text, AdmissionVariables variables, List<String> results) {
    return switch (variables.environment().compile(text)) {
      case Compilation.Refused(String listing) ->
          new Failed(text, "compilation failed: " + listing);
      case Compilation.Compiled(Program program)
          when !results.isEmpty() && !results.contains(program.resultType()) ->
          new Failed(
              text,
              "must evaluate to "
                  + (results.size() == 1 ? results.getFirst() : "one of " + results)
                  + " but got "
                  + program.resultType());
      case Compilation.Compiled(Program program) ->
          switch (program.instantiate()) {
            case Program.Instantiation.Ready(Evaluator evaluator) ->
                new Ready(
                    text, evaluator, program.declaredResultType(), program.uses("namespaceObject"));
            case Program.Instantiation.Failed(String error) ->
                new Failed(text, "program instantiation failed: " + error);
          };
    };
  }

  /// Returns the type for the declaration of a variable with this expression.
  default DeclaredType declaredType() {
    return this instanceof Ready ready ? ready.type() : ScalarTypes.DYN;
  }
}
