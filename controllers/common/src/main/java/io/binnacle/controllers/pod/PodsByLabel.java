package io.binnacle.controllers.pod;

import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/// Finds pods by their labels. Thread-safe.
public final class PodsByLabel {
  private static final Function<ObjectValue, List<String>> LABELS = PodsByLabel::labelsOf;

  private final Informer pods;
  private final Informer.Index byLabel;

  public PodsByLabel(Informer pods) {
    this.pods = pods;
    this.byLabel = pods.index(LABELS);
  }

  private static List<String> labelsOf(ObjectValue pod) {
    return indexValues(ObjectMeta.namespace(pod), ObjectMeta.labels(pod));
  }

  /// Returns an index value for each label, by which the objects of a namespace with this label are
  /// found.
  static List<String> indexValues(String namespace, ObjectValue labels) {
    List<String> texts = new ArrayList<>();
    for (String name : labels.names()) {
      labels.text(name).ifPresent(value -> texts.add(namespace + "/" + name + "=" + value));
    }
    return texts;
  }

  /// Returns the pods of a namespace that a selector selects.
  ///
  /// @param labels some labels that all these pods have; may be empty
  public List<ObjectValue> select(String namespace, ObjectValue labels, LabelSelector selector) {
    List<String> texts = indexValues(namespace, labels);
    List<ObjectValue> candidates =
        texts.isEmpty() ? pods.list(namespace) : byLabel.get(texts.getFirst());
    return candidates.stream().filter(selector::selects).toList();
  }
}
