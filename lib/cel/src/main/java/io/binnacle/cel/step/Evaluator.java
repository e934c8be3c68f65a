package io.binnacle.cel.step;

import io.binnacle.cel.value.CelError;
import io.binnacle.cel.value.CelValue;
import io.binnacle.spi.model.KubernetesVersion;
import java.util.List;
import java.util.function.BooleanSupplier;

/// A compiled expression that can be evaluated. Immutable and thread-safe.
public final class Evaluator {
  private final KubernetesVersion version;
  private final Step root;
  private final List<String> variables;
  private final int slots;

  /// @param variables the names of the variables that are passed to an evaluation; they have the
  ///   first slots
  /// @param slots the number of slots for all variables, those of comprehensions included
  public Evaluator(KubernetesVersion version, Step root, List<String> variables, int slots) {
    this.version = version;
    this.root = root;
    this.variables = List.copyOf(variables);
    this.slots = slots;
  }

  /// Evaluates the expression.
  ///
  /// @param limit the highest cost; an evaluation that exceeds it is cancelled
  public Evaluation evaluate(Variables values, long limit) {
    return evaluate(values, limit, () -> false);
  }

  /// Evaluates the expression.
  ///
  /// @param interrupted returns whether the result is no longer needed; loops call it from time to
  ///   time, and then end the evaluation
  public Evaluation evaluate(Variables values, long limit, BooleanSupplier interrupted) {
    Frame frame = new Frame(version, variables, slots, values, limit, interrupted);
    CelValue value;
    try {
      value = root.evaluate(frame);
    } catch (EvaluationCancelledException cancelled) {
      value = new CelError(String.valueOf(cancelled.getMessage()));
    }
    return new Evaluation(value, frame.cost());
  }
}
