package io.binnacle.apimachinery.apply;

import io.binnacle.apimachinery.apply.Shape.Leaf;
import io.binnacle.apimachinery.apply.Shape.ListShape;
import io.binnacle.apimachinery.apply.Shape.ObjectShape;
import io.binnacle.apimachinery.apply.Shape.Property;
import io.binnacle.apimachinery.apply.VersionConverter.TypedObject;
import io.binnacle.apimachinery.codec.GoSyntaxFormatter;
import io.binnacle.apimachinery.codec.GoValues;
import io.binnacle.apimachinery.value.Subtrees;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Checks a value against its shape, with the error messages of kube-apiserver. What is valid
/// depends on where the value comes from.
enum ShapeCheck {
  /// A value that a client sent.
  SENT,
  /// A value that a CEL expression created, in which null fits no shape.
  COMPUTED,
  /// A stored object, in which the items of a list may share a key.
  STORED;

  static final String UNDECLARED = "field not declared in schema";

  /// Returns the errors as one message; empty if the object is valid.
  Optional<String> errors(TypedObject typed) {
    return errors(typed, NullValue.NULL);
  }

  /// @param valid an object of the same shape without errors, whose [subtrees][Subtrees] are
  ///   skipped
  private Optional<String> errors(TypedObject typed, Value valid) {
    Findings findings = new Findings(new ArrayList<>(), new MessageLines());
    check(typed.shape(), typed.object(), valid, findings);
    List<String> errors = findings.errors().lines();
    return errors.size() < 2
        ? errors.stream().findFirst()
        : Optional.of("errors:\n  " + String.join("\n  ", errors));
  }

  /// Throws the errors, if there are any, with a prefix.
  void require(TypedObject typed, String prefix) throws SchemaMismatchException {
    Optional<String> errors = errors(typed);
    if (errors.isPresent()) {
      throw new SchemaMismatchException(prefix + errors.get());
    }
  }

  /// Throws the errors of an object before a write, or else those of the object after it.
  void requireBoth(TypedObject before, TypedObject after) throws SchemaMismatchException {
    Optional<String> errors = errors(before).or(() -> errors(after, before.object()));
    if (errors.isPresent()) {
      throw new SchemaMismatchException(errors.get());
    }
  }

  /// @param path the steps to the value that is being checked
  private record Findings(List<Step> path, MessageLines errors) {
    void add(String message) {
      String where = path.stream().map(Step::toString).collect(Collectors.joining());
      errors.add(where.isEmpty() ? message : where + ": " + message);
    }
  }

  private void check(Shape declared, Value value, Value valid, Findings findings) {
    if (value != NullValue.NULL && Subtrees.isSame(value, valid)) {
      return;
    }
    Shape shape = declared.of(value);
    if (shape == Leaf.UNDECLARED) {
      findings.add(UNDECLARED);
    } else if (shape instanceof ObjectShape members && value instanceof ObjectValue object) {
      for (int i = 0; i < object.size(); i++) {
        Property property = members.property(object.nameAt(i));
        checkAt(
            property.step(),
            property.shape(),
            object.valueAt(i),
            Subtrees.memberCounterpart(object, i, valid),
            findings);
        if (property.shape() == Leaf.UNDECLARED) {
          break;
        }
      }
    } else if (shape instanceof ListShape list && value instanceof ListValue items) {
      checkItems(list, items, valid, findings);
    } else if (value == NullValue.NULL ? this == COMPUTED : !isScalarOf(shape, value)) {
      findings.add(mismatch(shape, value));
    }
  }

  private void checkAt(Step step, Shape shape, Value value, Value valid, Findings findings) {
    if (findings.errors().isFull()) {
      return;
    }
    findings.path().addLast(step);
    check(shape, value, valid, findings);
    findings.path().removeLast();
  }

  private void checkItems(ListShape list, ListValue items, Value valid, Findings findings) {
    Set<Step> seen = new TreeSet<>();
    for (int i = 0; i < items.size() && !findings.errors().isFull(); i++) {
      Step step;
      try {
        step = list.atomic() ? Step.index(i) : list.stepTo(items.get(i));
      } catch (SchemaMismatchException mismatch) {
        findings.add("element " + i + ": " + mismatch.getMessage());
        return;
      }
      if (!list.atomic() && this != STORED && !seen.add(step)) {
        findings.add("duplicate entries for key " + step);
      }
      checkAt(
          step, list.items(), items.get(i), Subtrees.itemCounterpart(items, i, valid), findings);
    }
  }

  private static boolean isScalarOf(Shape shape, Value value) {
    return switch (value) {
      case TextValue _ -> shape == Leaf.STRING || shape == Leaf.SCALAR;
      case NumberValue _ -> shape == Leaf.NUMBER || shape == Leaf.SCALAR;
      case BoolValue _ -> shape == Leaf.BOOLEAN || shape == Leaf.SCALAR;
      case ObjectValue _, ListValue _, NullValue _ -> false;
    };
  }

  /// kube-apiserver prints the value in one of Go's formats, and CEL's null as protobuf's.
  private static String mismatch(Shape shape, Value value) {
    boolean isNull = value == NullValue.NULL;
    String brief = "&{" + (isNull ? "NULL_VALUE" : GoValues.format(value)) + "}";
    return switch (shape) {
      case Leaf.NUMBER -> "expected numeric (int or float), got " + goType(value);
      case Leaf.STRING ->
          "expected string, got &value.valueUnstructured{Value:"
              + (isNull ? "0" : GoSyntaxFormatter.format(value, goType(ObjectValue.empty())))
              + "}";
      case Leaf.BOOLEAN -> "expected boolean, got " + brief;
      case Leaf.SCALAR -> (isNull ? "expected map, got " : "expected any scalar, got ") + brief;
      case ListShape _ -> "expected list, got " + brief;
      default -> "expected map, got " + brief;
    };
  }

  private static String goType(Value value) {
    return switch (value) {
      case ObjectValue _ -> "map[string]interface {}";
      case ListValue _ -> "[]interface {}";
      case TextValue _ -> "string";
      case NumberValue _ -> "float64";
      case BoolValue _ -> "bool";
      case NullValue _ -> "structpb.NullValue";
    };
  }
}
