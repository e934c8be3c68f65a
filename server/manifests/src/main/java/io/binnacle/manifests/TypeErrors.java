package io.binnacle.manifests;

import io.binnacle.apimachinery.diff.Excerpt;
import io.binnacle.apimachinery.schema.IllTypedException;
import io.binnacle.kernel.catalog.ServedResource;
import io.binnacle.manifests.ManifestProblem.Severity;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.model.Quantity;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Finds the values of an object that do not fit their fields' types. The decoder stops at the
/// first, and its message has neither the indexes of lists nor the keys of maps, so this class
/// decodes one part at a time.
public final class TypeErrors {
  private static final Pattern GO_TYPE = Pattern.compile("cannot unmarshal .* of type (\\S+)$");
  private static final int MAX_VALUE_LENGTH = 60;

  private final ServedResource resource;
  private final ManifestObject object;
  private final List<ManifestProblem> errors = new ArrayList<>();
  private boolean lacksOnlyQuotes = true;

  /// @param repaired the object with missing quotes added, and with null for the other wrong values
  public record Result(
      List<ManifestProblem> errors, ObjectValue repaired, boolean lacksOnlyQuotes) {}

  private TypeErrors(ServedResource resource, ManifestObject object) {
    this.resource = resource;
    this.object = object;
  }

  public static Result find(ServedResource resource, ManifestObject object) {
    TypeErrors search = new TypeErrors(resource, object);
    ObjectValue repaired = search.repairMembers(object.value(), "", ObjectValue.class::cast);
    return new Result(List.copyOf(search.errors), repaired, search.lacksOnlyQuotes);
  }

  /// Returns the error for the first wrong value.
  static ManifestException first(
      ServedResource resource, ManifestObject object, IllTypedException failure) {
    return find(resource, object).errors().stream()
        .findFirst()
        .map(error -> new ManifestException(ErrorKind.CALLER, error))
        .orElseGet(() -> object.error("", String.valueOf(failure.getMessage())));
  }

  /// @param alone returns an object that has nothing but a value at this path
  private Value repair(Value value, String path, Function<Value, ObjectValue> alone) {
    Optional<IllTypedException> error = decodingError(alone.apply(value));
    if (error.isEmpty()) {
      return value;
    }
    if (value instanceof ObjectValue map
        && decodingError(alone.apply(ObjectValue.empty())).isEmpty()) {
      return repairMembers(map, path + ".", alone);
    }
    if (value instanceof ListValue list && decodingError(alone.apply(ListValue.of())).isEmpty()) {
      List<Value> items = new ArrayList<>();
      for (Value item : list.items()) {
        items.add(
            repair(item, path + "[" + items.size() + "]", part -> alone.apply(ListValue.of(part))));
      }
      return new ListValue(items);
    }
    if ((value instanceof NumberValue || value instanceof BoolValue) && error.get().needsString()) {
      addError(path, path + " must be a string; put the value in quotes");
      return Value.of(value.toJson());
    }
    addError(path, describe(path, value, String.valueOf(error.get().getMessage())));
    lacksOnlyQuotes = false;
    return NullValue.NULL;
  }

  /// @param reason in the words of Go's decoder
  private String describe(String path, Value value, String reason) {
    String found =
        switch (value) {
          case ObjectValue _ -> "an object";
          case ListValue _ -> "a list";
          default ->
              object.is("Secret") ? "this value" : Excerpt.of(value.toJson(), MAX_VALUE_LENGTH);
        };
    return expected(reason)
        .map(type -> "%s must be %s, not %s".formatted(path, type, found))
        .orElseGet(() -> path + ": " + reason);
  }

  private static Optional<String> expected(String reason) {
    if (reason.equals(Quantity.MALFORMED) || reason.matches("unable to parse.* quantity.*")) {
      return Optional.of("a quantity such as 500m or 2Gi");
    }
    Matcher type = GO_TYPE.matcher(reason);
    if (!type.find()) {
      return Optional.empty();
    }
    return Optional.of(
        switch (type.group(1)) {
          case "string" -> "a string";
          case "bool" -> "true or false";
          case "int32" -> "a 32-bit integer";
          case "int", "int64" -> "an integer";
          case "float64" -> "a number";
          case "[]uint8" -> "a base64 string";
          case String other -> other.startsWith("[]") ? "a list" : "an object";
        });
  }

  private void addError(String path, String message) {
    if (errors.size() < ManifestProblem.MAX_ERRORS) {
      errors.add(object.problem(Severity.ERROR, path, message));
    }
  }

  private ObjectValue repairMembers(
      ObjectValue map, String prefix, Function<Value, ObjectValue> alone) {
    ObjectValue.Builder repaired = ObjectValue.builder();
    for (String name : map.names()) {
      Value member = map.get(name).orElseThrow();
      repaired.put(
          name, repair(member, prefix + name, part -> alone.apply(ObjectValue.of(name, part))));
    }
    return repaired.build();
  }

  private Optional<IllTypedException> decodingError(ObjectValue part) {
    try {
      resource.decode(part);
      return Optional.empty();
    } catch (IllTypedException e) {
      return Optional.of(e);
    }
  }
}
