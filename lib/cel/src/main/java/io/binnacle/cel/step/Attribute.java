package io.binnacle.cel.step;

import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.cel.value.CelBool;
import io.binnacle.cel.value.CelError;
import io.binnacle.cel.value.CelOptional;
import io.binnacle.cel.value.CelValue;
import io.binnacle.cel.value.JsonValues;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads a part of a value by fields and indexes, such as `self.spec.ports[0]` (`Attribute` in
/// cel-go).
public sealed interface Attribute extends Step {

  /// Returns the value as `evaluate` does, but without the cost of 1 for the attribute itself.
  /// Upstream does not charge it for an attribute that is an index or a branch of a conditional.
  CelValue resolve(Frame frame);

  /// Returns an attribute that reads a part of the value of this one.
  Attribute with(Qualifier qualifier);

  /// Returns an attribute that reads from the value of a step.
  static Attribute of(Step step) {
    return step instanceof Attribute attribute ? attribute : new Path(step, List.of());
  }

  /// A variable that is passed to the evaluation.
  record Variable(int slot) implements Step {
    @Override
    public CelValue evaluate(Frame frame) {
      return frame.variable(slot);
    }
  }

  /// A variable of a comprehension.
  record Local(int slot) implements Step {
    @Override
    public CelValue evaluate(Frame frame) {
      @Nullable CelValue value = frame.local(slot);
      if (value == null) {
        throw new IllegalStateException("a loop variable without value");
      }
      return value;
    }
  }

  /// A value from which a chain of parts is read, one after another.
  ///
  /// @param source a variable, or any other step that returns the value
  /// @param qualifiers the chain; empty for the value itself
  record Path(Step source, List<Qualifier> qualifiers) implements Attribute {
    @Override
    public Attribute with(Qualifier qualifier) {
      List<Qualifier> more = new ArrayList<>(qualifiers);
      more.add(qualifier);
      return new Path(source, List.copyOf(more));
    }

    @Override
    public CelValue evaluate(Frame frame) {
      CelValue value = resolve(frame);
      frame.charge(1);
      return value;
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public CelValue resolve(Frame frame) {
      CelValue value = source.evaluate(frame);
      boolean isOptional = false;
      if (value instanceof CelOptional optional) {
        if (!optional.hasValue()) {
          return optional;
        }
        value =
            VersionChange.CEL_OPTIONAL_KEEPS_SCHEMA.isIn(frame.version())
                ? optional.value()
                : JsonValues.withoutSchema(optional.value());
        isOptional = true;
      }
      for (int i = 0; i < qualifiers.size(); i++) {
        if (value instanceof CelError) {
          return value;
        }
        Qualifier qualifier = qualifiers.get(i);
        isOptional |= qualifier.isOptional();
        if (isOptional) {
          value = qualifier.find(value, frame);
          if (value == Qualifier.ABSENT) {
            return CelOptional.NONE;
          }
        } else {
          value = qualifier.select(value, frame);
        }
      }
      return isOptional && !(value instanceof CelError) ? CelOptional.of(value) : value;
    }
  }

  /// `condition ? yes : no`.
  record Conditional(Step condition, Attribute yes, Attribute no) implements Attribute {
    @Override
    public Attribute with(Qualifier qualifier) {
      return new Conditional(condition, yes.with(qualifier), no.with(qualifier));
    }

    @Override
    public CelValue evaluate(Frame frame) {
      return resolve(frame);
    }

    @Override
    public CelValue resolve(Frame frame) {
      CelValue value = condition.evaluate(frame);
      if (value instanceof CelBool bool) {
        return (bool == CelBool.TRUE ? yes : no).resolve(frame);
      }
      return value instanceof CelError ? value : CelError.NO_OVERLOAD;
    }
  }

  /// `has(...)`.
  ///
  /// @param tested the attribute, whose last qualifier tests whether the part exists
  record Presence(Attribute tested) implements Attribute {
    @Override
    public Attribute with(Qualifier qualifier) {
      return new Presence(tested.with(qualifier));
    }

    @Override
    public CelValue evaluate(Frame frame) {
      CelValue value = tested.resolve(frame);
      if (tested instanceof Conditional) {
        // Upstream subtracts the cost of the attribute itself, which a conditional never had.
        frame.charge(-1);
      }
      return value instanceof CelOptional optional ? CelBool.of(optional.hasValue()) : value;
    }

    @Override
    public CelValue resolve(Frame frame) {
      return tested.resolve(frame);
    }
  }
}
