package io.binnacle.controllers.scheduler.cluster;

import io.binnacle.spi.value.ObjectValue;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The affinity and anti-affinity terms of assigned pods, indexed by the pods that they select. Not
/// thread-safe.
public final class ExistingAffinityTerms {
  private final Map<Use, Entry> entries = new HashMap<>();
  private final LabelIndex<Entry> index = new LabelIndex<>();

  /// The list of a pod's `affinity` that a term is in.
  public enum Kind {
    REQUIRED,
    REQUIRED_ANTI,
    PREFERRED,
    PREFERRED_ANTI;

    private List<AffinityTerm> of(PodAffinity affinity) {
      return switch (this) {
        case REQUIRED -> affinity.required();
        case REQUIRED_ANTI -> affinity.requiredAnti();
        case PREFERRED -> affinity.preferred();
        case PREFERRED_ANTI -> affinity.preferredAnti();
      };
    }
  }

  /// A term that selects a pod.
  ///
  /// @param byNode how often the pods of each node have the term
  public record Match(Kind kind, AffinityTerm term, Map<String, Integer> byNode) {}

  private record Use(Kind kind, AffinityTerm term) {}

  private static final class Entry {
    private final Use use;
    private final List<IndexKey> keys;
    private final Map<String, Integer> byNode = new HashMap<>();

    Entry(Use use, List<IndexKey> keys) {
      this.use = use;
      this.keys = keys;
    }
  }

  /// @param change 1 for a pod that is added, -1 for one that is removed
  void count(PodInfo pod, int change) {
    for (Kind kind : Kind.values()) {
      for (AffinityTerm term : kind.of(pod.affinity())) {
        Use use = new Use(kind, term);
        Entry entry = entries.computeIfAbsent(use, this::addToIndex);
        Counters.add(entry.byNode, pod.node(), change);
        if (entry.byNode.isEmpty()) {
          entries.remove(use);
          index.remove(entry.keys, entry);
        }
      }
    }
  }

  private Entry addToIndex(Use use) {
    AffinityTerm term = use.term();
    // The labels of namespaces can change, so a selector of namespaces may select any.
    PodSelector widest =
        new PodSelector(
            term.namespaces(),
            !term.namespaceSelector().selectsNothing(),
            List.of(term.selector()));
    List<IndexKey> keys = IndexKey.ofSelectors(List.of(widest), index::count);
    Entry entry = new Entry(use, keys);
    index.add(keys, entry);
    return entry;
  }

  public boolean isEmpty() {
    return entries.isEmpty();
  }

  /// Returns the terms that select a pod.
  ///
  /// @param namespaceLabels the labels of the pod's namespace
  public List<Match> selecting(PodInfo pod, ObjectValue namespaceLabels) {
    return candidates(pod).filter(match -> match.term().matches(pod, namespaceLabels)).toList();
  }

  /// Returns each term once that selects a pod, and usually few others.
  Stream<Match> candidates(PodInfo pod) {
    return index
        .get(IndexKey.ofPod(pod.namespace(), pod.labels()))
        .map(
            entry ->
                new Match(
                    entry.use.kind(), entry.use.term(), Collections.unmodifiableMap(entry.byNode)));
  }
}
