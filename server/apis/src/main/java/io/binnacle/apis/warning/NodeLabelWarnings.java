package io.binnacle.apis.warning;

import io.binnacle.apimachinery.error.WarningList;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.spi.model.KubernetesFeatures;
import java.util.Map;
import java.util.Optional;

/// Warns of deprecated node labels. Pure.
public final class NodeLabelWarnings {
  private static final Map<String, String> DEPRECATED =
      Map.of(
          "beta.kubernetes.io/arch",
          "deprecated since v1.14; use \"kubernetes.io/arch\" instead",
          "beta.kubernetes.io/os",
          "deprecated since v1.14; use \"kubernetes.io/os\" instead",
          "failure-domain.beta.kubernetes.io/region",
          "deprecated since v1.17; use \"topology.kubernetes.io/region\" instead",
          "failure-domain.beta.kubernetes.io/zone",
          "deprecated since v1.17; use \"topology.kubernetes.io/zone\" instead",
          "beta.kubernetes.io/instance-type",
          "deprecated since v1.17; use \"node.kubernetes.io/instance-type\" instead",
          "app.kubernetes.io/created-by",
          "deprecated since v1.9",
          "scheduler.alpha.kubernetes.io/preferAvoidPods",
          "deprecated since v1.22; use Taints and Tolerations instead",
          "node-role.kubernetes.io/master",
          "use \"node-role.kubernetes.io/control-plane\" instead");

  private NodeLabelWarnings() {}

  public static Optional<String> deprecation(String label, KubernetesFeatures features) {
    boolean addsVersion =
        label.equals("node-role.kubernetes.io/master")
            && VersionChange.MASTER_LABEL_SINCE.isIn(features);
    return Optional.ofNullable(DEPRECATED.get(label))
        .map(why -> addsVersion ? "deprecated since v1.20; " + why : why);
  }

  /// Checks the keys in the expressions of a node affinity term.
  public static void checkKeys(ValidatedField term, WarningList warnings) {
    term.field("matchExpressions").items().forEach(expression -> checkKey(expression, warnings));
  }

  /// Checks the keys and the label values in the expressions of a node affinity term.
  public static void checkKeysAndValues(ValidatedField term, WarningList warnings) {
    for (ValidatedField expression : term.field("matchExpressions").items()) {
      checkKey(expression, warnings);
      for (ValidatedField value : expression.field("values").items()) {
        for (String error : value.labelValueErrors(value.text())) {
          warnings.add(value.path() + ": " + value.text() + " is invalid, " + error);
        }
      }
    }
  }

  private static void checkKey(ValidatedField expression, WarningList warnings) {
    ValidatedField key = expression.field("key");
    deprecation(key.text(), key.features())
        .ifPresent(why -> warnings.add(key.path() + ": " + key.text() + " is " + why));
  }

  /// Checks a label selector for nodes.
  public static void checkSelector(ValidatedField selector, WarningList warnings) {
    checkKeys(selector, warnings);
    ValidatedField labels = selector.field("matchLabels");
    for (String label : labels.keys()) {
      deprecation(label, labels.features())
          .ifPresent(why -> warnings.add(labels.path() + "." + label + ": " + why));
    }
  }
}
