package io.binnacle.kinds.meta;

import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.views.MapView;
import io.binnacle.views.View;

/// Converts the selectors in objects to ones that can be evaluated.
public final class Selectors {
  private Selectors() {}

  /// An absent selector selects nothing, and an empty one everything.
  public static LabelSelector of(io.binnacle.views.meta.v1.LabelSelector selector) {
    return LabelSelector.of(selector.toOptional().map(View::json));
  }

  /// Converts the plain map that Services and ReplicationControllers have. An empty map selects
  /// nothing.
  public static LabelSelector ofLabels(MapView<String> labels) {
    return LabelSelector.ofLabels(labels.json());
  }
}
