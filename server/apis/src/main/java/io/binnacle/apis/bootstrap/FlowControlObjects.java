package io.binnacle.apis.bootstrap;

import io.binnacle.spi.BootstrapObjects;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The FlowSchemas and PriorityLevelConfigurations of every cluster. They are kept up to date,
/// except those that an administrator has changed: an annotation tells which. The mandatory ones
/// cannot be changed.
public final class FlowControlObjects implements BootstrapObjects {
  private static final String GROUP = "flowcontrol.apiserver.k8s.io";
  private static final String ANNOTATION = "apf.kubernetes.io/autoupdate-spec";
  private static final String EXEMPT = "exempt";
  private static final Set<String> MANDATORY = Set.of(EXEMPT, "catch-all");

  @Override
  public List<ObjectValue> bootstrapObjects() {
    return SystemObjects.ofFile().stream().filter(FlowControlObjects::isOne).toList();
  }

  static boolean isOne(ObjectValue object) {
    return object.text("apiVersion").orElse("").startsWith(GROUP + "/");
  }

  @Override
  public ObjectValue reconcile(ObjectValue wanted, ObjectValue existing) {
    boolean isUpdated = isMandatory(existing) || isUpdated(existing);
    ObjectValue annotated =
        annotation(existing).equals(Optional.of(isUpdated))
            ? existing
            : existing.withAt(
                Value.of(Boolean.toString(isUpdated)), "metadata", "annotations", ANNOTATION);
    return isUpdated ? withSpec(wanted, annotated) : annotated;
  }

  /// Whether an object exists only because an earlier version of the server wanted it.
  public boolean isObsolete(ObjectValue existing) {
    return annotation(existing).equals(Optional.of(true))
        && bootstrapObjects().stream()
            .noneMatch(
                wanted ->
                    kind(wanted).equals(kind(existing)) && name(wanted).equals(name(existing)));
  }

  private static String kind(ObjectValue object) {
    return object.text("kind").orElse("");
  }

  private static String name(ObjectValue object) {
    return object.text("metadata", "name").orElse("");
  }

  private static boolean isMandatory(ObjectValue object) {
    return MANDATORY.contains(name(object));
  }

  /// Whether the server updates an object. Without the annotation it does as long as nobody has
  /// changed the object.
  private static boolean isUpdated(ObjectValue existing) {
    return annotation(existing)
        .orElseGet(() -> existing.integer("metadata", "generation").equals(Optional.of(1L)));
  }

  /// Returns the value of the annotation; empty if it is absent or malformed.
  private static Optional<Boolean> annotation(ObjectValue object) {
    return switch (object.text("metadata", "annotations", ANNOTATION).orElse("")) {
      case "1", "t", "T", "true", "TRUE", "True" -> Optional.of(true);
      case "0", "f", "F", "false", "FALSE", "False" -> Optional.of(false);
      default -> Optional.empty();
    };
  }

  private static ObjectValue withSpec(ObjectValue wanted, ObjectValue existing) {
    ObjectValue spec = wanted.object("spec").orElse(ObjectValue.empty());
    Optional<ObjectValue> exempt = existing.object("spec", EXEMPT);
    if (exempt.isPresent() && spec.has(EXEMPT)) {
      // How much the exempt level lends is the administrator's choice.
      spec = spec.with(EXEMPT, exempt.get());
    }
    return existing.with("spec", spec);
  }
}
