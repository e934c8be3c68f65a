package io.binnacle.cluster.upgrade;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.schema.IllTypedException;
import io.binnacle.apis.KubernetesApi;
import io.binnacle.cluster.migration.ImportValidation;
import io.binnacle.cluster.upgrade.CompatibilityFindings.Cause;
import io.binnacle.cluster.upgrade.CompatibilityFindings.Effect;
import io.binnacle.kernel.catalog.ObjectUpdate;
import io.binnacle.kernel.catalog.ServedResource;
import io.binnacle.kernel.catalog.StoredCrd;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Finds what the API of another version would reject in, or drop from, an object that the current
/// one accepts. Knows no kind: it decodes and validates the object with both. Confined to one
/// thread.
final class ObjectCompatibilityCheck {
  private static final int MAX_LENGTH = 300;
  private static final Pattern INDEX = Pattern.compile("\\[\\d+]");
  private static final Pattern COMPILER_ERROR = Pattern.compile("compilation failed: (.*)");
  private static final String AFTER_QUOTED_VALUE = "\": ";

  private final KubernetesApi current;
  private final KubernetesApi target;
  private final ImportValidation currentRules;
  private final ImportValidation targetRules;

  ObjectCompatibilityCheck(
      KubernetesApi current, KubernetesApi target, Instant now, RandomGenerator random) {
    this.current = current;
    this.target = target;
    this.currentRules = new ImportValidation(current, now, random);
    this.targetRules = new ImportValidation(target, now, random);
  }

  /// @param address a resource in its storage version
  Set<Cause> causes(GroupVersionResource address, ObjectValue stored) {
    return differences(address, stored).stream()
        .map(cause -> SystemManagedContent.explains(cause, stored) ? cause.asSystem() : cause)
        .collect(Collectors.toSet());
  }

  /// Returns the comparison for the objects of a built-in or custom resource.
  Function<ObjectValue, Set<Cause>> of(ServedResource resource) {
    ResourceDefinition definition = resource.definition();
    Optional<StoredCrd> crd = resource.customResourceDefinition();
    return crd.isPresent()
        ? new CustomResourceCheck(definition, crd.get().read(), current, target)::causes
        : object -> causes(definition.address(), object);
  }

  private Set<Cause> differences(GroupVersionResource address, ObjectValue stored) {
    Optional<ServedResource> before = served(current, address);
    if (before.isEmpty()) {
      return Set.of();
    }
    String name = address.qualifiedResource();
    Optional<ServedResource> after = served(target, address);
    if (after.isEmpty()) {
      return Set.of(new Cause(Effect.NOT_SERVED, name, "", ""));
    }
    try {
      return compare(before.get(), after.get(), before.get().completeStored(stored));
    } catch (IllTypedException illTyped) {
      return Set.of(new Cause(Effect.UNREADABLE, name, "", ""));
    }
  }

  /// Returns a resource if clients can use its objects in any version.
  private static Optional<ServedResource> served(KubernetesApi api, GroupVersionResource address) {
    return api.completeCatalog()
        .findServed(address)
        .filter(resource -> !api.catalog().equivalents(resource.definition()).isEmpty());
  }

  private Set<Cause> compare(ServedResource before, ServedResource after, ObjectValue object)
      throws IllTypedException {
    String name = before.definition().address().qualifiedResource();
    Set<Cause> causes = new HashSet<>();
    ObjectValue known = after.decode(object).object();
    // A field that has the current default is not lost: it returns with this version.
    missingFields(
        object,
        before.withDefaults(known),
        "",
        field -> causes.add(new Cause(Effect.FIELD_UNKNOWN, name, field, "")));
    ObjectValue enabledBefore = before.withoutDisabledFields(known, Optional.empty());
    ObjectValue enabledAfter = after.withoutDisabledFields(known, Optional.empty());
    missingFields(
        enabledBefore,
        before.withDefaults(enabledAfter),
        "",
        field -> causes.add(new Cause(Effect.FIELD_DISABLED, name, field, "")));

    Set<String> rejected = new HashSet<>();
    for (FieldError error :
        newErrors(
            updateErrors(after, after.completeStored(known)), () -> updateErrors(before, object))) {
      rejected.add(error.path());
      causes.add(causeOf(Effect.UPDATE_REJECTED, name, error));
    }
    for (FieldError error :
        newErrors(
            targetRules.ofBuiltIn(after, after.withDefaults(enabledAfter)),
            () -> currentRules.ofBuiltIn(before, object))) {
      if (!rejected.contains(error.path())) {
        causes.add(causeOf(Effect.CREATE_REJECTED, name, error));
      }
    }
    return causes;
  }

  private static List<FieldError> updateErrors(ServedResource resource, ObjectValue object) {
    return resource.validateUpdate(ObjectUpdate.unchanged(object), List.of());
  }

  /// Omits the errors that the current version has too, except those of expressions: a version
  /// rejects its own newest CEL functions in new objects, but still evaluates them.
  private static List<FieldError> newErrors(
      List<FieldError> errors, Supplier<List<FieldError>> current) {
    if (errors.isEmpty()) {
      return errors;
    }
    Set<String> known = current.get().stream().map(FieldError::path).collect(Collectors.toSet());
    return errors.stream()
        .filter(
            error -> !known.contains(error.path()) || COMPILER_ERROR.matcher(error.body()).find())
        .toList();
  }

  private static Cause causeOf(Effect effect, String resource, FieldError error) {
    String field = fieldOf(error);
    Matcher compiler = COMPILER_ERROR.matcher(error.body());
    if (resource.equals("secrets")) {
      return new Cause(effect, resource, field, "");
    }
    return compiler.find()
        ? new Cause(Effect.EXPRESSION_REJECTED, resource, field, shortened(compiler.group(1)))
        : new Cause(effect, resource, field, shortened(withoutValue(error)));
  }

  /// Returns the reason of an error. Its value can be a whole struct, with credentials in it.
  private static String withoutValue(FieldError error) {
    String body = error.body();
    return switch (error.type()) {
      case REQUIRED, FORBIDDEN, TOO_LONG, TOO_MANY, TOO_FEW, TOO_SHORT -> body;
      case NOT_FOUND, DUPLICATE, INVALID, NOT_SUPPORTED, INTERNAL, TYPE_INVALID -> {
        String type = body.split(":", 2)[0];
        int end = body.lastIndexOf(AFTER_QUOTED_VALUE);
        // Inside a quoted value, each quote is escaped.
        boolean hasReason =
            body.startsWith(type + ": \"") && end > 0 && body.charAt(end - 1) != '\\';
        yield hasReason ? body.substring(end + AFTER_QUOTED_VALUE.length()) : type;
      }
    };
  }

  static String fieldOf(FieldError error) {
    return shortened(INDEX.matcher(error.path()).replaceAll("[*]"));
  }

  static String shortened(String text) {
    return text.length() <= MAX_LENGTH ? text : text.substring(0, MAX_LENGTH) + "...";
  }

  /// Reports the paths of the outermost fields that `rest` lacks, or in which it has another value.
  private static void missingFields(Value whole, Value rest, String path, Consumer<String> paths) {
    if (whole.equals(rest)) {
      return;
    }
    if (whole instanceof ObjectValue object && rest instanceof ObjectValue other) {
      for (int i = 0; i < object.size(); i++) {
        String name = object.nameAt(i);
        missingFields(
            object.valueAt(i),
            other.get(name).orElse(NullValue.NULL),
            path.isEmpty() ? name : path + "." + name,
            paths);
      }
    } else if (whole instanceof ListValue list
        && rest instanceof ListValue other
        && list.size() == other.size()) {
      for (int i = 0; i < list.size(); i++) {
        missingFields(list.get(i), other.get(i), path + "[*]", paths);
      }
    } else {
      paths.accept(shortened(path));
    }
  }
}
