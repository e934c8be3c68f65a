package io.binnacle.admission.podsecurity;

import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.core.v1.Namespace;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// The policy that the labels of a Namespace select, and the errors in these labels.
///
/// @param policy the policy, in which a label with an error has upstream's replacement: an invalid
///   `enforce` is `restricted`, other invalid levels are `privileged`, invalid versions are latest
record PolicyLabels(NamespacePolicy policy, List<InvalidLabel> errors) {
  static final String PREFIX = "pod-security.kubernetes.io/";
  private static final String VERSION = "-version";

  PolicyLabels {
    errors = List.copyOf(errors);
  }

  /// A label whose value is neither a level nor a version.
  record InvalidLabel(String name, String value, String expected) {
    String field() {
      return "metadata.labels[" + name + "]";
    }

    String message() {
      return "Invalid value: \"" + value + "\": " + expected;
    }

    @Override
    public String toString() {
      return field() + ": " + message();
    }
  }

  /// Reads the labels of a Namespace.
  ///
  /// @param defaults what applies without labels
  static PolicyLabels of(Namespace namespace, NamespacePolicy defaults) {
    ObjectValue labels = namespace.labels().json();
    return hasPolicy(labels)
        ? new Reader(labels).read(defaults)
        : new PolicyLabels(defaults, List.of());
  }

  /// Whether the labels are valid, and allow every pod in some modes.
  boolean allowAll(List<Mode> modes) {
    return errors.isEmpty() && modes.stream().allMatch(mode -> policy.in(mode).isPrivileged());
  }

  /// Returns the errors as one text; several of them in brackets.
  String describeErrors() {
    return errors.size() == 1 ? errors.getFirst().toString() : errors.toString();
  }

  private static boolean hasPolicy(ObjectValue labels) {
    for (int i = 0; i < labels.size(); i++) {
      if (labels.nameAt(i).startsWith(PREFIX)) {
        return true;
      }
    }
    return false;
  }

  /// Reads the labels one after the other, and collects their errors. Confined to one thread.
  private static final class Reader {
    private final ObjectValue labels;
    private final List<InvalidLabel> errors = new ArrayList<>();

    Reader(ObjectValue labels) {
      this.labels = labels;
    }

    PolicyLabels read(NamespacePolicy defaults) {
      LevelVersion enforce = read("enforce", defaults.enforce(), Level.RESTRICTED);
      LevelVersion audit = read("audit", defaults.audit(), Level.PRIVILEGED);
      LevelVersion warn = read("warn", defaults.warn(), Level.PRIVILEGED);
      boolean enforcesValidLevel = label("enforce").flatMap(Level::parse).isPresent();
      if (label("warn").isEmpty()
          && enforcesValidLevel
          && enforce.level().compareTo(warn.level()) > 0) {
        // What is enforced is also warned of, so that owners of controllers hear of it.
        warn = label("warn" + VERSION).isPresent() ? warn.withLevel(enforce.level()) : enforce;
      }
      return new PolicyLabels(new NamespacePolicy(enforce, audit, warn), errors);
    }

    private LevelVersion read(String mode, LevelVersion defaultValue, Level ifInvalid) {
      Level level = read(mode, Level::parse, defaultValue.level(), ifInvalid, Level.EXPECTED);
      PolicyVersion version =
          read(
              mode + VERSION,
              PolicyVersion::parse,
              defaultValue.version(),
              PolicyVersion.LATEST,
              PolicyVersion.EXPECTED);
      return new LevelVersion(level, version);
    }

    private <T> T read(
        String name,
        Function<String, Optional<T>> parser,
        T defaultValue,
        T ifInvalid,
        String expected) {
      Optional<String> text = label(name);
      if (text.isEmpty()) {
        return defaultValue;
      }
      return parser
          .apply(text.get())
          .orElseGet(
              () -> {
                errors.add(new InvalidLabel(PREFIX + name, text.get(), expected));
                return ifInvalid;
              });
    }

    private Optional<String> label(String name) {
      return labels.text(PREFIX + name);
    }
  }
}
