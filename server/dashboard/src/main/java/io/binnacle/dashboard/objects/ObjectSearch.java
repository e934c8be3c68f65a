package io.binnacle.dashboard.objects;

import io.binnacle.dashboard.objects.SearchQuery.Match;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.registry.ObjectVersion;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.storage.Deadline;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Finds objects of all kinds by name. It compares only keys, and reads only the objects that it
/// returns.
public final class ObjectSearch {
  private static final int MAX_ITEMS = 15;

  /// For users who may not list a resource in all namespaces. Each costs an authorization for each
  /// resource.
  private static final int MAX_NAMESPACES = 50;

  /// What users look for most often, in this order.
  private static final List<String> PREFERRED =
      List.of(
          "deployments.apps",
          "statefulsets.apps",
          "daemonsets.apps",
          "cronjobs.batch",
          "services",
          "ingresses.networking.k8s.io",
          "nodes",
          "namespaces");

  /// Controllers name these after another object, which thousands of them must not hide.
  private static final List<String> GENERATED =
      List.of(
          "jobs.batch",
          "pods",
          "replicasets.apps",
          "endpoints",
          "endpointslices.discovery.k8s.io",
          "controllerrevisions.apps");

  /// Searched only if the query has their kind.
  private static final Set<String> NOISE =
      Set.of("events", "events.events.k8s.io", "leases.coordination.k8s.io");

  /// @param isPartial whether namespaces were left out
  public record Result(List<ObjectLink> items, int matches, boolean isPartial) {}

  /// @param generatedRank the position in [#GENERATED], or -1
  /// @param preferredRank the position in [#PREFERRED], or its size
  /// @param isNamed whether the query has this kind
  /// @param wanted the query without this kind
  private record Kind(
      ResourceDefinition resource,
      String id,
      int generatedRank,
      int preferredRank,
      boolean isNamed,
      SearchQuery wanted) {
    static Kind of(ResourceDefinition resource, SearchQuery query) {
      Optional<SearchQuery> rest = query.withoutKind(resource);
      String id = resource.address().qualifiedResource();
      int preferredRank = PREFERRED.contains(id) ? PREFERRED.indexOf(id) : PREFERRED.size();
      return new Kind(
          resource, id, GENERATED.indexOf(id), preferredRank, rest.isPresent(), rest.orElse(query));
    }
  }

  /// @param isElsewhere whether the object is in another namespace than the user probably means
  private record Hit(Kind kind, ObjectVersion object, Match match, boolean isElsewhere) {}

  private static final Comparator<Hit> BEST_FIRST =
      Comparator.comparing((Hit hit) -> !hit.kind().isNamed())
          .thenComparing(hit -> hit.match() != Match.WHOLE_NAME)
          .thenComparingInt(hit -> hit.kind().generatedRank())
          .thenComparing(Hit::match)
          .thenComparing(Hit::isElsewhere)
          .thenComparingInt(hit -> hit.kind().preferredRank())
          .thenComparingInt(hit -> hit.object().key().name().length())
          .thenComparing(hit -> hit.object().key())
          .thenComparing(hit -> hit.kind().id());

  private final UserObjects objects;
  private final SearchQuery query;
  private final String selectedNamespace;
  private final NavigableSet<Hit> best = new TreeSet<>(BEST_FIRST);
  private int matches;
  private boolean isPartial;

  private ObjectSearch(UserObjects objects, SearchQuery query, String selectedNamespace) {
    this.objects = objects;
    this.query = query;
    this.selectedNamespace = selectedNamespace;
  }

  /// Returns the best matches among the objects that the user may list, and the number of all.
  ///
  /// @param text see [SearchQuery]
  /// @param selectedNamespace is preferred among equal matches; may be empty
  public static Result find(
      UserObjects objects, String text, String selectedNamespace, Instant now) {
    ObjectSearch search = new ObjectSearch(objects, SearchQuery.parse(text), selectedNamespace);
    if (!search.query.isEmpty()) {
      search.run();
    }
    List<ObjectLink> items =
        search.best.stream()
            .map(hit -> objects.summary(hit.kind().resource(), hit.object()).linkWithHealth(now))
            .toList();
    return new Result(items, search.matches, search.isPartial);
  }

  private void run() {
    List<Kind> restricted = new ArrayList<>();
    for (ResourceDefinition resource : objects.resources()) {
      Kind kind = Kind.of(resource, query);
      if (NOISE.contains(kind.id()) && !kind.isNamed()) {
        continue;
      }
      if (objects.may("list", resource, ObjectStore.ALL_NAMESPACES)) {
        scan(kind, ObjectStore.ALL_NAMESPACES);
      } else if (resource.namespaced()) {
        restricted.add(kind);
      }
    }
    if (!selectedNamespace.isEmpty()) {
      restricted.forEach(kind -> scan(kind, selectedNamespace));
    }
    if (!objects.may("list", objects.resource("pods"), ObjectStore.ALL_NAMESPACES)) {
      isPartial = !scanOwnNamespaces(restricted);
    }
  }

  /// Scans the other namespaces in which the user may list Pods, and returns false if it has
  /// stopped at a limit.
  ///
  /// These do not depend on the query. If only namespaces with a match were authorized, the
  /// response time would reveal the names in forbidden ones.
  private boolean scanOwnNamespaces(List<Kind> kinds) {
    ResourceDefinition pods = objects.resource("pods");
    Deadline deadline = Deadline.after(VisibleNamespaces.SEARCH_TIME);
    int count = 0;
    for (ObjectVersion each : objects.uncheckedNamespaces()) {
      if (deadline.passed()) {
        return false;
      }
      String namespace = each.key().name();
      if (!namespace.equals(selectedNamespace) && objects.may("list", pods, namespace)) {
        if (++count > MAX_NAMESPACES) {
          return false;
        }
        kinds.forEach(kind -> scan(kind, namespace));
      }
    }
    return true;
  }

  private void scan(Kind kind, String namespace) {
    SearchQuery wanted = kind.wanted();
    for (ObjectVersion object : objects.versions(kind.resource(), namespace)) {
      Optional<Match> match = wanted.match(object.key());
      if (match.isPresent()) {
        matches++;
        add(new Hit(kind, object, match.get(), isElsewhere(object.key().namespace(), wanted)));
      }
    }
  }

  private boolean isElsewhere(String namespace, SearchQuery wanted) {
    return wanted.qualifiers().isEmpty()
        ? !selectedNamespace.isEmpty() && !namespace.equals(selectedNamespace)
        : !wanted.qualifiers().contains(namespace);
  }

  private void add(Hit hit) {
    if (best.size() < MAX_ITEMS) {
      best.add(hit);
    } else if (BEST_FIRST.compare(hit, best.last()) < 0) {
      best.removeLast();
      best.add(hit);
    }
  }
}
