package io.binnacle.apimachinery.apply;

import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Validates a value against its type, with the error messages of structured-merge-diff
/// (`validatingObjectWalker`). Confined to one thread.
final class ValidatingWalker {
  private final List<ValidationError> errors = new ArrayList<>();
  private final List<PathElement> path = new ArrayList<>();

  private final Source source;

  /// Where a value comes from. A CEL value cannot have nulls; a stored object can have duplicates.
  private enum Source {
    CLIENT,
    CEL,
    STORE
  }

  private ValidatingWalker(Source source) {
    this.source = source;
  }

  private record ValidationError(String path, String message) {
    @Override
    public String toString() {
      return path.isEmpty() ? message : path + ": " + message;
    }
  }

  /// Returns the errors as one message; empty if the value is valid.
  static String errors(TypeDef type, Value value) {
    return new ValidatingWalker(Source.CLIENT).check(type, value);
  }

  /// Returns the errors of a value that a CEL expression created, where a null fits no type.
  static String errorsOfCelValue(TypeDef type, Value value) {
    return new ValidatingWalker(Source.CEL).check(type, value);
  }

  /// Returns the errors of an object that may have been stored under another schema.
  static String errorsOfStored(TypeDef type, Value value) {
    return new ValidatingWalker(Source.STORE).check(type, value);
  }

  private String check(TypeDef type, Value value) {
    validate(type, value);
    if (errors.size() < 2) {
      return errors.isEmpty() ? "" : errors.getFirst().toString();
    }
    return errors.stream()
        .map(ValidationError::toString)
        .collect(Collectors.joining("\n  ", "errors:\n  ", ""));
  }

  private void report(String message) {
    errors.add(
        new ValidationError(
            path.stream().map(PathElement::toString).collect(Collectors.joining()), message));
  }

  private void validate(TypeDef declared, Value value) {
    TypeDef type = declared.resolve(value);
    if (value == NullValue.NULL) {
      if (source == Source.CEL) {
        reportNull(type);
      }
      return;
    }
    switch (type) {
      case TypeDef.ScalarDef(TypeDef.ScalarKind kind) -> validateScalar(kind, value);
      case TypeDef.ListDef list -> {
        if (value instanceof ListValue items) {
          validateItems(list, items);
        } else {
          report("expected list, got " + UnstructuredValueFormat.brief(value));
        }
      }
      case TypeDef.MapDef map -> {
        if (value instanceof ObjectValue object) {
          validateMembers(map, object);
        } else {
          report("expected map, got " + UnstructuredValueFormat.brief(value));
        }
      }
      case TypeDef.UntypedDef _ -> throw new IllegalStateException("unresolved untyped value");
    }
  }

  /// Reports a null in upstream's words: it passes CEL's null, which structured-merge-diff does not
  /// recognize as one and prints in these forms.
  private void reportNull(TypeDef type) {
    report(
        switch (type) {
          case TypeDef.ScalarDef(TypeDef.ScalarKind kind) ->
              switch (kind) {
                case NUMERIC -> "expected numeric (int or float), got structpb.NullValue";
                case STRING -> "expected string, got &value.valueUnstructured{Value:0}";
                case BOOLEAN -> "expected boolean, got &{NULL_VALUE}";
                case UNTYPED -> "expected map, got &{NULL_VALUE}";
              };
          case TypeDef.ListDef _ -> "expected list, got &{NULL_VALUE}";
          case TypeDef.MapDef _, TypeDef.UntypedDef _ -> "expected map, got &{NULL_VALUE}";
        });
  }

  private void validateScalar(TypeDef.ScalarKind kind, Value value) {
    switch (kind) {
      case NUMERIC -> {
        if (!(value instanceof NumberValue)) {
          report("expected numeric (int or float), got " + UnstructuredValueFormat.type(value));
        }
      }
      case STRING -> {
        if (!(value instanceof TextValue)) {
          report("expected string, got " + UnstructuredValueFormat.full(value));
        }
      }
      case BOOLEAN -> {
        if (!(value instanceof BoolValue)) {
          report("expected boolean, got " + UnstructuredValueFormat.brief(value));
        }
      }
      case UNTYPED -> {
        if (value instanceof ListValue || value instanceof ObjectValue) {
          report("expected any scalar, got " + UnstructuredValueFormat.brief(value));
        }
      }
    }
  }

  private void validateMembers(TypeDef.MapDef map, ObjectValue object) {
    for (int i = 0; i < object.size(); i++) {
      String name = object.nameAt(i);
      path.addLast(map.pathElementOf(name));
      @Nullable TypeDef type = map.member(name);
      if (type == null) {
        report("field not declared in schema");
      } else {
        validate(type, object.valueAt(i));
      }
      path.removeLast();
      if (type == null) {
        return;
      }
    }
  }

  private void validateItems(TypeDef.ListDef list, ListValue items) {
    boolean isAssociative = !list.atomic();
    TreeSet<PathElement> seen = new TreeSet<>();
    for (int i = 0; i < items.size(); i++) {
      PathElement element = new PathElement.Index(i);
      if (isAssociative) {
        try {
          element = list.pathElementOf(items.get(i));
        } catch (SchemaMismatchException mismatch) {
          report("element " + i + ": " + mismatch.getMessage());
          return;
        }
        if (source != Source.STORE && !seen.add(element)) {
          report("duplicate entries for key " + element);
        }
      }
      path.addLast(element);
      validate(list.element(), items.get(i));
      path.removeLast();
    }
  }
}
