package io.binnacle.json;

import io.binnacle.apimachinery.name.Suggestion;
import java.util.Collection;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.InputCoercionException;
import tools.jackson.databind.exc.InvalidNullException;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.exc.UnrecognizedPropertyException;
import tools.jackson.databind.exc.ValueInstantiationException;

/// Words Jackson's errors for users, such as `members[0].name: must be a string`. Jackson's own
/// messages name Java classes, and quote values that may be secret.
final class BindingErrors {
  private BindingErrors() {}

  static String describe(JacksonException error) {
    StringBuilder path = new StringBuilder();
    for (JacksonException.Reference step : error.getPath()) {
      if (step.getPropertyName() == null) {
        path.append('[').append(step.getIndex()).append(']');
      } else {
        path.append(path.isEmpty() ? "" : ".").append(step.getPropertyName());
      }
    }
    return path.isEmpty() ? problem(error) : path + ": " + problem(error);
  }

  private static String problem(JacksonException error) {
    return switch (error) {
      case UnrecognizedPropertyException unknown -> "unknown field" + suggestion(unknown);
      case InvalidNullException _ -> "is required";
      case InputCoercionException _ -> "is out of range";
      case MismatchedInputException wrong when wrong.getTargetType() != null ->
          mustBe(wrong.getTargetType());
      case ValueInstantiationException rejected
          when rejected.getCause() instanceof IllegalArgumentException cause ->
          String.valueOf(cause.getMessage());
      default -> "is invalid";
    };
  }

  private static String suggestion(UnrecognizedPropertyException unknown) {
    Collection<Object> known = unknown.getKnownPropertyIds();
    return known == null || known.isEmpty()
        ? ""
        : Suggestion.of(unknown.getPropertyName(), known.stream().map(Object::toString).toList());
  }

  static String mustBe(Class<?> type) {
    if (type.isEnum()) {
      return "must be one of " + Json.text(type.getEnumConstants());
    }
    if (Collection.class.isAssignableFrom(type)) {
      return "must be an array";
    }
    return switch (type.getSimpleName()) {
      case "String" -> "must be a string";
      case "boolean", "Boolean" -> "must be true or false";
      case "int", "Integer", "OptionalInt", "long", "Long", "OptionalLong" -> "must be an integer";
      case "double", "Double" -> "must be a number";
      case "byte[]" -> "must be a base64 string";
      case "Instant" -> "must be an RFC 3339 time";
      default -> "must be a JSON object";
    };
  }
}
