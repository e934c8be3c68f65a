package io.binnacle.apimachinery.selector;

import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;
import java.util.stream.Collectors;

/// Formats a `meta/v1 LabelSelector` as Go's `%v` does, for messages that copy Kubernetes.
public final class GoLabelSelector {
  private GoLabelSelector() {}

  /// Returns `nil` for an absent selector.
  public static String format(Optional<ObjectValue> selector) {
    return selector.map(GoLabelSelector::format).orElse("nil");
  }

  public static String format(ObjectValue selector) {
    ObjectValue labels = selector.object("matchLabels").orElse(ObjectValue.empty());
    String pairs =
        labels.names().stream()
            .sorted()
            .map(name -> name + ": " + labels.text(name).orElse("") + ",")
            .collect(Collectors.joining());
    String expressions =
        selector.objects("matchExpressions").stream()
            .map(GoLabelSelector::formatRequirement)
            .collect(Collectors.joining());
    return "&LabelSelector{MatchLabels:map[string]string{%s},MatchExpressions:[]LabelSelectorRequirement{%s},}"
        .formatted(pairs, expressions);
  }

  private static String formatRequirement(ObjectValue requirement) {
    return "LabelSelectorRequirement{Key:%s,Operator:%s,Values:[%s],},"
        .formatted(
            requirement.text("key").orElse(""),
            requirement.text("operator").orElse(""),
            String.join(" ", requirement.texts("values")));
  }
}
