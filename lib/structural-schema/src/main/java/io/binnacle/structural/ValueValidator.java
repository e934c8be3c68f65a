package io.binnacle.structural;

import io.binnacle.apimachinery.codec.GoFloat;
import io.binnacle.apimachinery.codec.GoValues;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.regex.GoPattern;
import io.binnacle.apimachinery.schema.StringFormats;
import io.binnacle.apimachinery.value.Subtrees;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.NumberValue.IntegerNumber;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import io.binnacle.structural.ValidationResult.Budget;
import io.binnacle.structural.ValidationResult.Violation;
import io.binnacle.structural.ValuePath.Notation;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Validates values against schemas, with the error messages of kube-openapi's validator. In an
/// update, errors in unchanged parts are ignored, as upstream's `ratchetingValueValidator` does.
/// Confined to one call.
final class ValueValidator {
  /// The path in errors that have none, as Go prints a nil `*field.Path`.
  static final String NO_PATH = "<nil>";

  private static final double MAX_SAFE_INTEGER = (double) (1L << 53) - 1;
  private static final double ALMOST_WHOLE = 1e-9;

  /// Limits how often a value is compared in vain: once for each enclosing value down to this
  /// depth.
  private static final int MAX_SKIPPED_DEPTH = 8;

  private final String base;
  private final ValuePath path = new ValuePath();

  /// The depth of the last value that was found to differ from its old one.
  private int changedAt = -1;

  private ValueValidator(String base) {
    this.base = base;
  }

  /// Validates a new value.
  ///
  /// @param base the path of the value; empty for an object itself
  static List<FieldError> errors(String base, Value value, SchemaNode schema) {
    return errors(base, value, null, schema);
  }

  /// Validates a changed value.
  ///
  /// @param old the old value; null if there is none
  static List<FieldError> errors(String base, Value value, @Nullable Value old, SchemaNode schema) {
    ValidationResult result = new ValidationResult(new Budget());
    new ValueValidator(base).check(value, old, schema, result);
    return result.isValid() ? List.of() : result.toFieldErrors();
  }

  private void check(Value value, @Nullable Value old, SchemaNode schema, ValidationResult result) {
    if (old != null && isSkipped(value, old, schema)) {
      return;
    }
    int mark = result.mark();
    int before = result.errorCount();
    checkAsNew(value, old, schema, result);
    if (old == null || result.errorCount() == before) {
      return;
    }
    // A value that contains a changed one is changed too.
    if (changedAt > path.depth() || !Correlation.isUnchanged(value, old, schema)) {
      changedAt = path.depth();
    } else {
      result.dropSince(mark, before);
    }
  }

  /// Returns whether all errors in a value would be ignored. Even a value that is the old instance
  /// may count as changed.
  private boolean isSkipped(Value value, Value old, SchemaNode schema) {
    return Subtrees.isSame(value, old)
        && path.depth() <= MAX_SKIPPED_DEPTH
        && Correlation.isUnchanged(value, old, schema);
  }

  /// Validates a value as if it were new. The values within it are still compared with their old
  /// ones.
  private void checkAsNew(
      Value value, @Nullable Value old, SchemaNode schema, ValidationResult result) {
    if (value == NullValue.NULL) {
      checkNull(schema, result);
      return;
    }
    checkType(value, schema, result);
    // Here and below, counts the checks that kube-openapi's validator counts.
    result.addPassedChecks(4);
    Constraint[] constraints = schema.constraints();
    int next = 0;
    while (next < constraints.length && !constraints[next].followsContentOf(value)) {
      checkConstraint(constraints[next++], value, schema, result);
    }
    switch (value) {
      case TextValue text -> checkFormat(text.text(), schema, result);
      case NumberValue number -> {
        if (!canRepresent(number, schema)) {
          addUnrepresentable("Checked", schema, result);
        }
        result.addPassedChecks(2);
      }
      case ListValue list -> {
        checkItems(list, old, schema, result);
        result.addPassedChecks(2);
      }
      case ObjectValue object -> {
        checkMembers(object, old, schema, result);
        result.addPassedChecks(1);
      }
      default -> {}
    }
    while (next < constraints.length) {
      checkConstraint(constraints[next++], value, schema, result);
    }
  }

  private void checkNull(SchemaNode schema, ValidationResult result) {
    if (types(schema).isEmpty() || schema.has(SchemaNode.NULLABLE)) {
      result.addPassedChecks(1);
    } else {
      addWrongType(types(schema), "null", result);
    }
    for (Constraint constraint : schema.constraints()) {
      if (constraint instanceof Constraint.Enumeration) {
        checkConstraint(constraint, NullValue.NULL, schema, result);
      }
    }
  }

  // ---- types and formats

  private static String types(SchemaNode schema) {
    return schema.has(SchemaNode.INT_OR_STRING) ? "integer,string" : schema.type();
  }

  /// Returns the JSON Schema type of a value.
  private static String type(Value value) {
    return switch (value) {
      case TextValue _ -> "string";
      case BoolValue _ -> "boolean";
      case IntegerNumber _ -> "integer";
      case NumberValue.FloatNumber _ -> "number";
      case ListValue _ -> "array";
      case ObjectValue _ -> "object";
      case NullValue _ -> "null";
    };
  }

  private void checkType(Value value, SchemaNode schema, ValidationResult result) {
    String types = types(schema);
    String format = schema.format();
    if (types.isEmpty() && format.isEmpty()) {
      return;
    }
    result.addPassedChecks(1);
    boolean isIntOrString = schema.has(SchemaNode.INT_OR_STRING);
    boolean integer = isIntOrString || types.equals("integer");
    boolean numeric = integer || types.equals("number");
    boolean fits =
        switch (value) {
          case IntegerNumber _ -> numeric;
          case NumberValue.FloatNumber number ->
              types.equals("number") || (integer && isWhole(number.number()));
          case TextValue _ when isIntOrString -> true;
          default -> types.equals(type(value));
        };
    boolean textual = value instanceof TextValue || value instanceof ListValue;
    String nativeFormat =
        switch (value) {
          case IntegerNumber _ -> "int64";
          case NumberValue.FloatNumber _ -> "float64";
          default -> "";
        };
    if (fits || (textual && !numeric && !format.isEmpty())) {
      result.addPassedChecks(1);
    } else if (!textual && !format.isEmpty() && !format.equals(nativeFormat)) {
      addWrongType(format, nativeFormat, result);
    } else {
      addWrongType(types, type(value), result);
    }
  }

  private void addWrongType(String needed, String found, ValidationResult result) {
    result.add(
        () -> {
          String name = name();
          String message =
              name + " in body must be of type " + needed + ": " + FieldError.quote(found);
          return new Violation(
              message, FieldError.typeInvalid(errorPath(name), FieldError.quote(found), message));
        });
  }

  private void checkFormat(String text, SchemaNode schema, ValidationResult result) {
    result.addPassedChecks(1);
    if (!StringFormats.isKnown(schema.format())) {
      return;
    }
    result.addPassedChecks(1);
    if (!StringFormats.matches(schema.format(), text)) {
      addWrongType(schema.format(), text, result);
    }
  }

  // ---- members and items

  private void checkMembers(
      ObjectValue object, @Nullable Value old, SchemaNode schema, ValidationResult result) {
    for (int i = 0; i < object.size(); i++) {
      String name = object.nameAt(i);
      SchemaNode property = schema.property(name);
      SchemaNode inner = property == null ? schema.additional() : property;
      if (inner != null) {
        // The old object was converted to the new one's version, so its type always seems
        // unchanged: validate the type as if it were new.
        boolean typeMeta = path.depth() == 0 && (name.equals("kind") || name.equals("apiVersion"));
        Value before = typeMeta ? null : Correlation.oldMember(old, name, inner);
        path.enterMember(name, /* isProperty= */ property != null);
        check(object.valueAt(i), before, inner, result);
        path.leave();
      } else if (schema.has(SchemaNode.NO_ADDITIONAL)) {
        addInvalid(FieldError.quote(name), "." + name + " in body is a forbidden property", result);
      }
    }
  }

  private void checkItems(
      ListValue list, @Nullable Value old, SchemaNode schema, ValidationResult result) {
    SchemaNode items = schema.items();
    if (items == null) {
      return;
    }
    Correlation.OldItems oldItems = Correlation.oldItems(schema, old);
    for (int i = 0; i < list.size(); i++) {
      path.enterItem(i);
      check(list.get(i), oldItems.matching(list.get(i)), items, result);
      path.leave();
    }
  }

  // ---- constraints

  private void checkConstraint(
      Constraint constraint, Value value, SchemaNode schema, ValidationResult result) {
    switch (constraint) {
      case Constraint.AnyOf(List<SchemaNode> schemas) -> checkAnyOf(value, schemas, result);
      case Constraint.OneOf(List<SchemaNode> schemas) -> checkOneOf(value, schemas, result);
      case Constraint.AllOf(List<SchemaNode> schemas) -> checkAllOf(value, schemas, result);
      case Constraint.Not(SchemaNode inner) -> {
        if (validateSeparately(value, inner, result).isValid()) {
          addMismatch(" must not validate the schema (not)", result);
        }
      }
      case Constraint.Text text when value instanceof TextValue given ->
          checkText(given.text(), text, schema, result);
      case Constraint.Range range when value instanceof NumberValue number ->
          checkRange(number, range, schema, result);
      case Constraint.Items items when value instanceof ListValue list ->
          checkSize(list, items, schema, result);
      case Constraint.Enumeration(List<Value> values) -> checkEnumeration(value, values, result);
      case Constraint.Members members when value instanceof ObjectValue object ->
          checkSize(object, members, schema, result);
      case Constraint.Required(List<String> names) when value instanceof ObjectValue object ->
          checkRequired(object, names, result);
      default -> {}
    }
  }

  /// Validates a value against a schema that need not match.
  private ValidationResult validateSeparately(
      Value value, SchemaNode schema, ValidationResult result) {
    ValidationResult inner = result.newResult();
    check(value, null, schema, inner);
    return inner;
  }

  private void checkAnyOf(Value value, List<SchemaNode> schemas, ValidationResult result) {
    ValidationResult best = null;
    for (SchemaNode schema : schemas) {
      ValidationResult candidate = validateSeparately(value, schema, result);
      if (candidate.isValid()) {
        result.merge(candidate);
        return;
      }
      best = best == null || candidate.passedChecks() > best.passedChecks() ? candidate : best;
    }
    addMismatch(" must validate at least one schema (anyOf)", result);
    result.merge(Objects.requireNonNull(best));
  }

  private void checkOneOf(Value value, List<SchemaNode> schemas, ValidationResult result) {
    ValidationResult best = null;
    ValidationResult first = null;
    int valid = 0;
    for (SchemaNode schema : schemas) {
      ValidationResult candidate = validateSeparately(value, schema, result);
      if (candidate.isValid()) {
        first = first == null ? candidate : first;
        valid++;
      } else if (valid == 0 && (best == null || candidate.passedChecks() > best.passedChecks())) {
        best = candidate;
      }
    }
    if (valid == 1 && first != null) {
      result.merge(first);
      return;
    }
    addMismatch(
        " must validate one and only one schema (oneOf). Found "
            + (valid == 0 ? "none valid" : valid + " valid alternatives"),
        result);
    if (valid == 0 && best != null) {
      result.merge(best);
    }
  }

  private void checkAllOf(Value value, List<SchemaNode> schemas, ValidationResult result) {
    int valid = 0;
    for (SchemaNode schema : schemas) {
      ValidationResult candidate = validateSeparately(value, schema, result);
      valid += candidate.isValid() ? 1 : 0;
      result.merge(candidate);
    }
    if (valid < schemas.size()) {
      addMismatch(
          " must validate all the schemas (allOf)" + (valid == 0 ? ". None validated" : ""),
          result);
    }
  }

  private void checkText(
      String text, Constraint.Text limits, SchemaNode schema, ValidationResult result) {
    boolean limited = limits.minLength() > 0 || limits.maxLength() < Long.MAX_VALUE;
    long length = limited ? text.codePointCount(0, text.length()) : 0;
    if (length > limits.maxLength()) {
      result.add(
          () -> {
            String name = name();
            return new Violation(
                name + " in body should be at most " + limits.maxLength() + " chars long",
                FieldError.tooLong(errorPath(name), (int) limits.maxLength()));
          });
    } else if (length < limits.minLength()) {
      String problem = " in body should be at least " + limits.minLength() + " chars long";
      if (schema.has(SchemaNode.TOO_FEW_ERRORS)) {
        result.add(
            () ->
                new Violation(
                    name() + problem, FieldError.tooShort(errorPath(name()), limits.minLength())));
      } else {
        addInvalid(FieldError.quote(text), problem, result);
      }
    } else if (!limits.pattern().isEmpty()) {
      Optional<String> malformed = GoPattern.error(limits.pattern());
      if (malformed.isPresent() || !GoPattern.matchString(limits.pattern(), text)) {
        String expected =
            limits.pattern() + malformed.map(f -> ", but pattern is invalid: " + f).orElse("");
        addInvalid(FieldError.quote(text), " in body should match '" + expected + "'", result);
      }
    }
  }

  private void checkSize(
      ListValue list, Constraint.Items limits, SchemaNode schema, ValidationResult result) {
    checkLeast(list.size(), limits.minItems(), " items", schema, result);
    checkMost(list.size(), limits.maxItems(), " items", result);
    if (limits.unique() && list.stream().distinct().count() < list.size()) {
      addInvalid("\"\"", " in body shouldn't contain duplicates", result);
    }
  }

  private void checkSize(
      ObjectValue object, Constraint.Members limits, SchemaNode schema, ValidationResult result) {
    checkLeast(object.size(), limits.minProperties(), " properties", schema, result);
    checkMost(object.size(), limits.maxProperties(), " properties", result);
  }

  private void checkLeast(
      int size, long least, String counted, SchemaNode schema, ValidationResult result) {
    if (size < least) {
      String problem = " in body should have at least " + least + counted;
      if (schema.has(SchemaNode.TOO_FEW_ERRORS)) {
        result.add(
            () ->
                new Violation(name() + problem, FieldError.tooFew(errorPath(name()), size, least)));
      } else {
        addInvalid(Integer.toString(size), problem, result);
      }
    }
  }

  private void checkMost(int size, long most, String counted, ValidationResult result) {
    if (size > most) {
      result.add(
          () -> {
            String name = name();
            return new Violation(
                name + " in body should have at most " + most + counted,
                FieldError.tooMany(errorPath(name), size, (int) most));
          });
    }
  }

  private void checkRequired(ObjectValue object, List<String> names, ValidationResult result) {
    for (String required : names) {
      if (!object.has(required)) {
        result.add(
            () -> {
              String name = name() + "." + required;
              return new Violation(
                  name + " in body is required", FieldError.required(errorPath(name), ""));
            });
      }
    }
  }

  private void checkEnumeration(Value value, List<Value> allowed, ValidationResult result) {
    for (Value allowedValue : allowed) {
      if (isAllowed(value, allowedValue)) {
        return;
      }
    }
    result.add(
        () -> {
          String name = name();
          List<String> shown =
              allowed.stream()
                  .map(
                      allowedValue ->
                          allowedValue instanceof TextValue text
                              ? text.text()
                              : GoValues.json(allowedValue))
                  .toList();
          return new Violation(
              name
                  + " in body should be one of "
                  + shown.stream().collect(Collectors.joining(" ", "[", "]")),
              FieldError.notSupported(errorPath(name), GoValues.errorText(value), shown));
        });
  }

  /// Compares a value with one of `enum`. Like Go, converts a number to the type of the allowed
  /// number first.
  private static boolean isAllowed(Value value, Value allowed) {
    if (value == NullValue.NULL || allowed == NullValue.NULL) {
      return false;
    }
    if (value instanceof IntegerNumber given && allowed instanceof IntegerNumber integer) {
      // A double cannot distinguish the integers above 2^53.
      return given.number() == integer.number();
    }
    if (value instanceof NumberValue given && allowed instanceof NumberValue number) {
      return number instanceof IntegerNumber integer
          ? (long) given.asDouble() == integer.number()
          : given.asDouble() == number.asDouble();
    }
    return value.equals(allowed);
  }

  // ---- numbers

  private void checkRange(
      NumberValue value, Constraint.Range limits, SchemaNode schema, ValidationResult result) {
    if (!Double.isNaN(limits.multipleOf())) {
      checkMultiple(value, limits.multipleOf(), schema, result);
    }
    if (!Double.isNaN(limits.minimum())) {
      checkBound(
          value,
          limits.minimum(),
          limits.exclusiveMinimum(),
          /* isMaximum= */ false,
          schema,
          result);
    }
    if (!Double.isNaN(limits.maximum())) {
      checkBound(
          value,
          limits.maximum(),
          limits.exclusiveMaximum(),
          /* isMaximum= */ true,
          schema,
          result);
    }
  }

  private static boolean canRepresent(NumberValue value, SchemaNode schema) {
    return (value instanceof IntegerNumber integer
            && schema.type().equals("integer")
            && !schema.has(SchemaNode.UNSIZED_NUMBERS))
        ? !schema.format().equals("int32") || integer.number() == (int) integer.number()
        : canRepresent(value.asDouble(), schema);
  }

  /// Returns whether the schema's type and format can represent a number.
  private static boolean canRepresent(double value, SchemaNode schema) {
    if (schema.has(SchemaNode.UNSIZED_NUMBERS)) {
      return true;
    }
    return switch (schema.type()) {
      case "integer" ->
          value == Math.rint(value)
              && (schema.format().equals("int32")
                  ? value == (int) value
                  : Math.abs(value) < 0x1p63);
      case "number" -> !schema.format().equals("float") || !Float.isInfinite((float) value);
      default -> true;
    };
  }

  /// Reports a number that the schema's type and format cannot represent. Like upstream's, the
  /// error has the path of the whole object.
  ///
  /// @param subject what the number is: the value, or a limit in the schema
  private void addUnrepresentable(String subject, SchemaNode schema, ValidationResult result) {
    result.add(
        () -> {
          boolean named = StringFormats.belongsTo(schema.type(), schema.format());
          String message =
              subject
                  + " value must be of type "
                  + schema.type()
                  + (named ? " with format " + schema.format() : " (default format)")
                  + " in "
                  + name();
          return new Violation(message, FieldError.invalid(basePath(), "\"\"", message));
        });
  }

  private void checkMultiple(
      NumberValue value, double factor, SchemaNode schema, ValidationResult result) {
    boolean fits = canRepresent(factor, schema);
    if (!fits) {
      addUnrepresentable("MultipleOf", schema, result);
    }
    boolean asIntegers = fits && value instanceof IntegerNumber;
    double divisor = asIntegers ? (double) (long) factor : factor;
    if (divisor <= 0) {
      result.add(
          () -> {
            String name = name();
            String message =
                "factor MultipleOf declared for "
                    + name
                    + " must be positive: "
                    + shown(divisor, asIntegers);
            return new Violation(
                message, FieldError.invalid(errorPath(name), shown(divisor, asIntegers), message));
          });
      return;
    }
    boolean multiple =
        (value instanceof IntegerNumber integer && asIntegers)
            ? integer.number() % (long) divisor == 0
            : isWhole(divisor < 1 ? 1 / divisor * value.asDouble() : value.asDouble() / divisor);
    if (!multiple) {
      addInvalid(
          shown(value, asIntegers),
          " in body should be a multiple of " + shown(divisor, asIntegers),
          result);
    }
  }

  private void checkBound(
      NumberValue value,
      double bound,
      boolean exclusive,
      boolean isMaximum,
      SchemaNode schema,
      ValidationResult result) {
    boolean fits = canRepresent(bound, schema);
    if (!fits) {
      addUnrepresentable((isMaximum ? "Maximum" : "Minimum") + " boundary", schema, result);
    }
    boolean asIntegers = fits && value instanceof IntegerNumber;
    int order =
        (value instanceof IntegerNumber integer && asIntegers)
            ? Long.compare(integer.number(), (long) bound)
            : Double.compare(value.asDouble(), bound);
    if ((isMaximum ? order > 0 : order < 0) || (exclusive && order == 0)) {
      addInvalid(
          shown(value, asIntegers),
          " in body should be "
              + (isMaximum ? "less than " : "greater than ")
              + (exclusive ? "" : "or equal to ")
              + shown(bound, asIntegers),
          result);
    }
  }

  /// Formats a number for messages: as a float if it was compared as one.
  private static String shown(NumberValue value, boolean integer) {
    return integer ? GoValues.format(value) : GoFloat.format(value.asDouble());
  }

  private static String shown(double limit, boolean integer) {
    return integer ? Long.toString((long) limit) : GoFloat.format(limit);
  }

  /// Returns whether a float is an integer. From 1 on, it may also exceed an integer by a rounding
  /// error, as in `swag.IsFloat64AJSONInteger`.
  private static boolean isWhole(double number) {
    if (Math.abs(number) > MAX_SAFE_INTEGER) {
      return false;
    }
    double below = Math.floor(number);
    return number == below || (number >= 1 && (number - below) / (number + below) < ALMOST_WHOLE);
  }

  // ---- errors

  /// Returns the path of the current value as the validator's messages name it.
  private String name() {
    return path.text(Notation.OPEN_API);
  }

  private String basePath() {
    return base.isEmpty() ? NO_PATH : base;
  }

  /// Turns the name in the validator's message into the path in the API's error.
  private String errorPath(String name) {
    String inner = name.startsWith(".") ? name.substring(1) : name;
    if (inner.isEmpty()) {
      return basePath();
    }
    return base.isEmpty() ? inner : base + "." + inner;
  }

  /// @param shown the value as messages print it
  /// @param rest the message after the name
  private void addInvalid(String shown, String rest, ValidationResult result) {
    result.add(
        () -> {
          String name = name();
          return new Violation(
              name + rest, FieldError.invalid(errorPath(name), shown, name + rest));
        });
  }

  /// Reports that the schemas in `allOf`, `anyOf`, `oneOf` or `not` do not match a value as they
  /// should. Like upstream's, the error has the path of the whole object.
  private void addMismatch(String rest, ValidationResult result) {
    result.add(
        () -> {
          String message = FieldError.quote(name()) + rest;
          return new Violation(message, FieldError.invalid(basePath(), "\"\"", message));
        });
  }
}
