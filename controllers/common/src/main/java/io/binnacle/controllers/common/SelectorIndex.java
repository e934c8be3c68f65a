package io.binnacle.controllers.common;

import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.kinds.meta.Selectors;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.ApiObject;
import io.binnacle.views.ResourceObject;
import io.binnacle.views.client.Indexer;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.Service;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;

/// Finds the owners, such as workloads or Services, whose selectors match an object, without
/// reading the others of its namespace. Thread-safe.
public final class SelectorIndex<O extends ResourceObject<O>> {
  private final Function<O, LabelSelector> selectorOf;
  private final TypedInformer.Index<O> byLabel;

  /// @param selectorOf returns the selector of an owner. It identifies the index, so it must not
  ///   capture anything
  public SelectorIndex(TypedInformer<O> owners, Function<O, LabelSelector> selectorOf) {
    this.selectorOf = selectorOf;
    this.byLabel = owners.index(new Indexer<>(owners.type(), new FirstLabel<>(selectorOf)));
  }

  /// Returns the index of Services, which all callers with the same informer share.
  public static SelectorIndex<Service> ofServices(TypedInformer<Service> services) {
    return new SelectorIndex<>(services, service -> Selectors.ofLabels(service.spec().selector()));
  }

  /// Indexes an owner by the first label that it requires; by its namespace if it requires none.
  private record FirstLabel<O extends ResourceObject<O>>(Function<O, LabelSelector> selectorOf)
      implements Function<O, Collection<String>> {
    @Override
    public Collection<String> apply(O owner) {
      LabelSelector selector = selectorOf.apply(owner);
      if (selector.selectsNothing()) {
        return List.of();
      }
      ObjectValue labels = selector.requiredLabels();
      return List.of(
          labels.isEmpty() ? owner.namespace() : indexValue(owner.namespace(), labels, 0));
    }
  }

  private static String indexValue(String namespace, ObjectValue labels, int position) {
    return namespace + "/" + labels.nameAt(position) + "=" + labels.valueAt(position);
  }

  /// Returns the owners in the namespace of an object that select it.
  public List<O> selecting(ApiObject<?> object) {
    ObjectValue labels = object.labels().json();
    List<O> candidates = new ArrayList<>(byLabel.get(object.namespace()));
    for (int i = 0; i < labels.size(); i++) {
      candidates.addAll(byLabel.get(indexValue(object.namespace(), labels, i)));
    }
    candidates.removeIf(owner -> !selectorOf.apply(owner).matches(labels));
    return candidates;
  }
}
