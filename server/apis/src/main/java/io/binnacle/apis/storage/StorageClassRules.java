package io.binnacle.apis.storage;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.validation.DeclarativeValidation;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.apis.validation.SelectorRules;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Validates StorageClasses, as `ValidateStorageClass` of Kubernetes does.
final class StorageClassRules implements KindRules {
  private static final int MAX_PARAMETERS = 512;
  private static final int MAX_BYTES = 256 * 1024;

  @Override
  public void validateCreate(ValidatedField object) {
    checkProvisioner(object.field("provisioner"));
    checkParameters(object.field("parameters"));
    ValidatedField policy = object.field("reclaimPolicy");
    if (!policy.isEmpty()) {
      policy.requireOneOf(List.of("Delete", "Retain"));
    }
    ValidatedField mode = object.field("volumeBindingMode");
    if (mode.requirePresent()) {
      mode.requireOneOf(List.of("Immediate", "WaitForFirstConsumer"));
    }
    checkTopologies(object.field("allowedTopologies"));
  }

  @Override
  public void validateUpdate(ValidatedField object, ObjectValue old) {
    validateCreate(object);
    ValidatedField before = object.other(old);
    if (object.has(VersionChange.STORAGE_CLASS_IMMUTABLE_MESSAGES)) {
      object.field("parameters").requireUnchanged(before.field("parameters"));
      object.field("provisioner").requireUnchanged(before.field("provisioner"));
      object.field("reclaimPolicy").requireUnchangedEnum(before.field("reclaimPolicy"));
    } else {
      for (String member : List.of("parameters", "provisioner", "reclaimPolicy")) {
        // An empty map differs from an absent one here.
        if (!object.field(member).shownValue().equals(before.field(member).shownValue())) {
          object.field(member).reportForbidden("updates to " + member + " are forbidden.");
        }
      }
    }
    object.field("volumeBindingMode").requireUnchangedEnum(before.field("volumeBindingMode"));
  }

  @Override
  public void validateDeclared(ValidatedField object, Optional<ObjectValue> old) {
    object.field("provisioner").requireNonEmpty();
    for (String member :
        List.of("provisioner", "parameters", "reclaimPolicy", "volumeBindingMode")) {
      DeclarativeValidation.checkImmutable(object, old, member);
    }
  }

  /// Validates the name of a provisioner.
  static void checkProvisioner(ValidatedField name) {
    if (name.requireNonEmpty()) {
      String lower = name.text().toLowerCase(Locale.ROOT);
      name.checkText(lower, name::labelKeyErrors);
    }
  }

  static void checkParameters(ValidatedField parameters) {
    if (parameters.size() > MAX_PARAMETERS) {
      parameters.reportTooLong(MAX_PARAMETERS);
      return;
    }
    if (parameters.keys().contains("")) {
      parameters.reportInvalid("field can not be empty.", "\"\"");
    }
    if (sizeInBytes(parameters) > MAX_BYTES) {
      parameters.reportTooLong(MAX_BYTES);
    }
  }

  /// Returns the size in bytes of all keys and values of a map.
  static long sizeInBytes(ValidatedField map) {
    return map.keys().stream()
        .map(key -> key + map.entry(key).text())
        .mapToLong(text -> text.getBytes(StandardCharsets.UTF_8).length)
        .sum();
  }

  private static void checkTopologies(ValidatedField topologies) {
    // Upstream begins with one empty term for each topology, so that it reports every empty term as
    // a duplicate. It never prints the term.
    Map<ObjectValue, Integer> counts =
        new HashMap<>(Map.of(ObjectValue.empty(), topologies.size()));
    for (ValidatedField term : topologies.items()) {
      ValidatedField expressions = term.field("matchLabelExpressions");
      int count = counts.merge(checkTerm(expressions), 1, Integer::sum);
      for (int i = 1; i < count && expressions.hasRoomForErrors(); i++) {
        expressions.report(FieldError.duplicate(expressions.path(), "\"\""));
      }
    }
  }

  /// Validates the expressions of a topology term and returns their values by key.
  private static ObjectValue checkTerm(ValidatedField expressions) {
    Map<String, Value> found = new TreeMap<>();
    for (ValidatedField expression : expressions.items()) {
      Set<String> values = new TreeSet<>();
      expression.field("values").requireNonEmpty();
      for (ValidatedField value : expression.field("values").items()) {
        value.requireUnique(values);
      }
      ValidatedField key = expression.field("key");
      SelectorRules.checkKey(key);
      if (found.put(key.text(), new ListValue(values.stream().<Value>map(Value::of).toList()))
          != null) {
        key.reportDuplicate();
      }
    }
    return ObjectValue.of(found);
  }
}
