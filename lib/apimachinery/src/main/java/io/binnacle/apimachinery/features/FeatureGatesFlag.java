package io.binnacle.apimachinery.features;

import io.binnacle.apimachinery.features.GateDefinition.Stage;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.KubernetesFeatures;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Applies `--feature-gates` to a release. Where kube-apiserver rejects an item, the message starts
/// with its words. For one use by one thread.
final class FeatureGatesFlag {
  private static final String COMPONENT = "kube";
  private static final Map<String, Stage> WILDCARDS =
      Map.of("AllAlpha", Stage.ALPHA, "AllBeta", Stage.BETA);

  private final KubernetesRelease release;
  private final FlagProblems problems;

  /// The last item for each gate or wildcard.
  private final Map<String, FlagItem> items = new LinkedHashMap<>();

  /// The gates that differ from their defaults.
  private final Map<String, Boolean> changed = new HashMap<>();

  /// The gates that a wildcard matches but cannot change.
  private final Set<String> skipped = new TreeSet<>();

  FeatureGatesFlag(KubernetesRelease release, FlagProblems problems) {
    this.release = release;
    this.problems = problems;
  }

  KubernetesFeatures apply(List<String> values) throws SpiException {
    for (String value : values) {
      parse(value);
    }
    for (Map.Entry<String, FlagItem> entry : items.entrySet()) {
      boolean isEnabled = entry.getValue().asBoolean().orElseThrow();
      Stage stage = WILDCARDS.get(entry.getKey());
      if (stage == null) {
        set(entry.getKey(), isEnabled, entry.getValue());
      } else {
        setAll(stage, isEnabled);
      }
    }
    while (undoUnmetDependency()) {
      // Undoing one change can leave another gate without what it needs.
    }
    if (!skipped.isEmpty()) {
      problems.warn(
          "these gates keep their defaults, because Binnacle cannot change them: "
              + String.join(", ", skipped));
    }
    return release.features(changed);
  }

  private void parse(String text) throws SpiException {
    FlagItem item = FlagItem.parse(text);
    int colon = item.key().indexOf(':');
    String component = item.key().substring(0, Math.max(colon, 0)).strip();
    String name = item.key().substring(colon + 1).strip();
    if (!component.isEmpty() && !component.equals(COMPONENT)) {
      problems.reject(text, "component not registered: " + component);
    } else if (item.value().isEmpty()) {
      problems.reject(text, "missing bool value for " + name);
    } else if (item.asBoolean().isEmpty()) {
      problems.reject(
          text, "invalid value of " + name + "=" + item.value().get() + ", " + item.booleanError());
    } else {
      items.put(name, item);
    }
  }

  private void set(String name, boolean isEnabled, FlagItem item) throws SpiException {
    GateDefinition gate = release.gates().get(name);
    if (gate == null) {
      problems.reject(item.text(), "unrecognized feature gate: " + name + hint(name));
      return;
    }
    if (isEnabled == gate.isEnabledByDefault()) {
      return;
    }
    String refusal = "cannot set feature gate " + name + " to " + isEnabled;
    if (gate.isLocked()) {
      problems.reject(item.text(), refusal + ", feature is locked to " + !isEnabled);
    } else if (release.support(name) == GateSupport.FIXED) {
      problems.reject(item.text(), refusal + ", " + whyFixed(name, isEnabled));
    } else {
      changed.put(name, isEnabled);
    }
  }

  private String whyFixed(String gate, boolean isEnabled) {
    for (KubernetesRelease other : KubernetesRelease.ALL) {
      if (other.gates().containsKey(gate) && other.support(gate) == GateSupport.IMPLEMENTED) {
        return "Binnacle does not serve its alpha APIs in Kubernetes %s; use Kubernetes %s"
            .formatted(release, other);
      }
    }
    return "Binnacle does not implement "
        + (isEnabled ? "this feature" : "the behavior without this feature");
  }

  private String hint(String unknown) {
    for (String name : release.gates().keySet()) {
      if (name.equalsIgnoreCase(unknown)) {
        return "; did you mean \"" + name + "\"?";
      }
    }
    Optional<KubernetesRelease> other =
        KubernetesRelease.ALL.stream()
            .filter(each -> each.gates().containsKey(unknown))
            .min(Comparator.comparingInt(each -> Math.abs(each.minorsAfter(release))));
    return other.isPresent()
        ? "; it exists in Kubernetes " + other.get() + ", but not in " + release
        : "; \"binnacle kubernetes gates\" lists the gates";
  }

  /// A gate's own item takes precedence over a wildcard, in either order.
  private void setAll(Stage stage, boolean isEnabled) {
    for (GateDefinition gate : release.gates().values()) {
      if (gate.stage() != stage
          || gate.isEnabledByDefault() == isEnabled
          || items.containsKey(gate.name())) {
        continue;
      }
      if (gate.isLocked() || release.support(gate.name()) == GateSupport.FIXED) {
        skipped.add(gate.name());
      } else {
        changed.put(gate.name(), isEnabled);
      }
    }
  }

  /// Finds an enabled gate that needs a disabled one, and undoes a change that led to this.
  ///
  /// @return whether there was such a gate
  private boolean undoUnmetDependency() throws SpiException {
    for (GateDefinition gate : release.gates().values()) {
      List<String> unmet = gate.needs().stream().filter(need -> !isEnabled(need)).toList();
      if (isEnabled(gate.name()) && !unmet.isEmpty()) {
        // The defaults have no unmet dependencies, so one of the two gates was changed.
        String cause = changed.containsKey(gate.name()) ? gate.name() : unmet.getFirst();
        FlagItem item = items.get(cause);
        if (item == null) {
          skipped.add(cause);
        } else {
          problems.reject(
              item.text(),
              "%s is enabled, but depends on features that are disabled: [%s]"
                  .formatted(gate.name(), String.join(" ", unmet)));
        }
        return changed.remove(cause) != null;
      }
    }
    return false;
  }

  private boolean isEnabled(String gate) {
    return changed.getOrDefault(gate, release.defaults().isEnabled(gate));
  }
}
