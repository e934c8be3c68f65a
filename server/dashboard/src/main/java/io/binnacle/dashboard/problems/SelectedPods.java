package io.binnacle.dashboard.problems;

import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.dashboard.objects.KindFacts;
import io.binnacle.dashboard.objects.KindFacts.NamedPort;
import io.binnacle.dashboard.objects.ObjectSummary;
import io.binnacle.memory.RequestMemory;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Finds the Services whose selector matches no Pod, or only Pods without their target ports, in
/// one pass over the Pods. EndpointSlices cannot prove this: they leave out Pods that have no IP
/// address.
final class SelectedPods {
  private static final int BYTES_PER_LABEL = 512;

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

  /// What is still to be found for the Services of one namespace that have the same selector.
  private static final class Search {
    private final ObjectSummary example;
    private final LabelSelector selector;
    private final Set<NamedPort> missingPorts = new TreeSet<>();
    private boolean hasPod;
    private boolean hasFinishedPod;

    Search(ObjectSummary example, LabelSelector selector) {
      this.example = example;
      this.selector = selector;
    }

    /// Returns whether the search is over.
    boolean examine(ObjectSummary pod) {
      if (selector.matches(pod.labels())) {
        boolean isFinished = pod.facts() instanceof KindFacts.FinishedPod;
        hasFinishedPod |= isFinished;
        hasPod |= !isFinished;
        if (pod.facts() instanceof KindFacts.Pod facts) {
          facts.ports().forEach(missingPorts::remove);
        }
      }
      return hasPod && missingPorts.isEmpty();
    }
  }

  /// By the UID of the Service.
  private final Map<String, Search> searches = new HashMap<>();

  /// Each search that is not over, under the label that the fewest others select.
  private final Map<Label, List<Search>> open = new HashMap<>();

  /// Finds nothing if the user may not list Pods.
  SelectedPods(Inventory inventory) {
    if (inventory.mayList(Inventory.PODS)) {
      index(searchesFor(inventory.list(Inventory.SERVICES)));
    }
    for (ObjectSummary pod : inventory.list(Inventory.PODS)) {
      if (open.isEmpty()) {
        break;
      }
      examine(pod);
    }
  }

  boolean hasFinishedPods(ObjectSummary service) {
    Search search = searches.get(service.uid());
    return search != null && search.hasFinishedPod;
  }

  /// Finished Pods do not count.
  boolean lacksPods(ObjectSummary service) {
    Search search = searches.get(service.uid());
    return search != null && !search.hasPod;
  }

  /// Returns the first of the Service's named target ports that none of its Pods has.
  Optional<NamedPort> missingPort(ObjectSummary service) {
    Search search = searches.get(service.uid());
    return search != null && service.facts() instanceof KindFacts.Service facts
        ? facts.targets().stream().filter(search.missingPorts::contains).findFirst()
        : Optional.empty();
  }

  private List<Search> searchesFor(List<ObjectSummary> services) {
    Map<String, Search> bySelector = new HashMap<>();
    for (ObjectSummary service : services) {
      if (service.facts() instanceof KindFacts.Service facts && !facts.selector().isEmpty()) {
        RequestMemory.current().reserve((long) BYTES_PER_LABEL * facts.selector().size());
        LabelSelector selector = LabelSelector.ofLabels(facts.selector());
        Search search =
            bySelector.computeIfAbsent(
                service.key().namespace() + "/" + selector, _ -> new Search(service, selector));
        search.missingPorts.addAll(facts.targets());
        searches.put(service.uid(), search);
      }
    }
    return List.copyOf(bySelector.values());
  }

  private void index(List<Search> all) {
    Map<Label, Integer> uses = new HashMap<>();
    for (Search search : all) {
      selected(search.example).forEach(label -> uses.merge(label, 1, Integer::sum));
    }
    for (Search search : all) {
      selected(search.example)
          .min(Comparator.comparing(label -> uses.getOrDefault(label, 0)))
          .ifPresent(rarest -> open.computeIfAbsent(rarest, _ -> new ArrayList<>()).add(search));
    }
  }

  private void examine(ObjectSummary pod) {
    ObjectValue labels = pod.labels();
    for (int i = 0; i < labels.size(); i++) {
      Label label = Label.at(pod, labels, i);
      List<Search> candidates = open.get(label);
      if (candidates != null) {
        candidates.removeIf(search -> search.examine(pod));
        if (candidates.isEmpty()) {
          open.remove(label);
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
