package io.binnacle.dashboard.problems;

import io.binnacle.apimachinery.memory.RequestMemory;
import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.dashboard.objects.KindFacts;
import io.binnacle.dashboard.objects.ObjectSummary;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Finds the Services whose selector matches no Pod, in one pass over the Pods' labels.
/// EndpointSlices cannot prove this: they leave out Pods that have no IP address.
final class UnmatchedServices {
  private static final int BYTES_PER_LABEL = 256;

  /// Comparable, so that a `HashMap` stays fast if a client chooses labels with equal hash codes.
  private record Label(String namespace, String name, String value) implements Comparable<Label> {
    private static final Comparator<Label> ORDER =
        Comparator.comparing(Label::namespace)
            .thenComparing(Label::name)
            .thenComparing(Label::value);

    /// @param labels the object's labels or its selector
    static Label at(ObjectSummary object, ObjectValue labels, int position) {
      String value = labels.valueAt(position) instanceof TextValue text ? text.text() : "";
      return new Label(object.key().namespace(), labels.nameAt(position), value);
    }

    @Override
    public int compareTo(Label other) {
      return ORDER.compare(this, other);
    }
  }

  private record Candidate(String uid, LabelSelector selector) {}

  /// Each Service without a match so far, under the label that the fewest others select.
  private final Map<Label, List<Candidate>> candidates = new HashMap<>();

  private UnmatchedServices(List<ObjectSummary> services) {
    Map<Label, Integer> uses = new HashMap<>();
    for (ObjectSummary service : services) {
      RequestMemory.current().reserve((long) BYTES_PER_LABEL * selector(service).size());
      selected(service).forEach(label -> uses.merge(label, 1, Integer::sum));
    }
    for (ObjectSummary service : services) {
      selected(service)
          .min(Comparator.comparing(label -> uses.getOrDefault(label, 0)))
          .ifPresent(
              rarest ->
                  candidates
                      .computeIfAbsent(rarest, _ -> new ArrayList<>())
                      .add(
                          new Candidate(service.uid(), LabelSelector.ofLabels(selector(service)))));
    }
  }

  /// Returns their UIDs; none if the user may not list Pods.
  static Set<String> of(Inventory inventory) {
    if (!inventory.mayList(Inventory.PODS)) {
      return Set.of();
    }
    UnmatchedServices search = new UnmatchedServices(inventory.list("services"));
    for (ObjectSummary pod : inventory.list(Inventory.PODS)) {
      if (search.candidates.isEmpty()) {
        break;
      }
      search.removeMatches(pod);
    }
    Set<String> unmatched = new HashSet<>();
    search.candidates.values().forEach(left -> left.forEach(each -> unmatched.add(each.uid())));
    return unmatched;
  }

  private void removeMatches(ObjectSummary pod) {
    ObjectValue labels = pod.labels();
    for (int i = 0; i < labels.size(); i++) {
      Label label = Label.at(pod, labels, i);
      List<Candidate> services = candidates.get(label);
      if (services != null) {
        services.removeIf(service -> service.selector().matches(labels));
        if (services.isEmpty()) {
          candidates.remove(label);
        }
      }
    }
  }

  private static ObjectValue selector(ObjectSummary service) {
    return service.facts() instanceof KindFacts.Service facts
        ? facts.selector()
        : ObjectValue.empty();
  }

  private static Stream<Label> selected(ObjectSummary service) {
    ObjectValue selector = selector(service);
    return IntStream.range(0, selector.size()).mapToObj(i -> Label.at(service, selector, i));
  }
}
