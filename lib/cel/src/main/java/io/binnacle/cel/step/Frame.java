package io.binnacle.cel.step;

import io.binnacle.cel.value.CelError;
import io.binnacle.cel.value.CelValue;
import io.binnacle.spi.model.KubernetesVersion;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// The state of one evaluation: the values of its variables, each in a numbered slot, and the cost
/// so far. Confined to one thread.
public final class Frame {
  /// The number of loop iterations after which the evaluation checks whether it was interrupted.
  private static final int INTERRUPT_CHECK_INTERVAL = 100;

  private final KubernetesVersion version;
  private final List<String> names;
  private final Variables variables;
  private final BooleanSupplier interrupted;
  private final long limit;
  private final @Nullable CelValue[] slots;
  private long cost;
  private int iterations;

  /// @param names the names of the variables in the first slots
  /// @param size the number of slots
  Frame(
      KubernetesVersion version,
      List<String> names,
      int size,
      Variables variables,
      long limit,
      BooleanSupplier interrupted) {
    this.version = version;
    this.names = names;
    this.variables = variables;
    this.limit = limit;
    this.interrupted = interrupted;
    slots = new CelValue[size];
  }

  /// Adds to the cost, and ends the evaluation if it exceeds the limit.
  void charge(long more) {
    cost += more;
    if (cost > limit) {
      throw new EvaluationCancelledException("operation cancelled: actual cost limit exceeded");
    }
  }

  KubernetesVersion version() {
    return version;
  }

  long cost() {
    return cost;
  }

  /// Counts an iteration of a loop, and returns whether the evaluation has been interrupted. This
  /// is checked only every 100 iterations.
  boolean countIterationAndCheckInterrupt() {
    iterations++;
    return iterations % INTERRUPT_CHECK_INTERVAL == 0 && interrupted.getAsBoolean();
  }

  /// Returns the value of a variable that was passed to the evaluation.
  CelValue variable(int slot) {
    CelValue cached = slots[slot];
    if (cached != null) {
      return cached;
    }
    String name = names.get(slot);
    CelValue value =
        variables.find(name).orElseGet(() -> new CelError("no such attribute(s): " + name));
    slots[slot] = value;
    return value;
  }

  /// Returns the value of a local variable; null if it has none yet.
  @Nullable CelValue local(int slot) {
    return slots[slot];
  }

  void setLocal(int slot, @Nullable CelValue value) {
    slots[slot] = value;
  }
}
