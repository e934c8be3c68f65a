package io.binnacle.kernel.registry;

import io.binnacle.kernel.registry.ObjectFilter.IndexedField;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The watchers of one resource, by namespace and [ObjectFilter#indexedField]. Each of thousands of
/// kubelets watches its own Node and pods, so a change must not be tested against all watchers.
///
/// Not thread-safe.
final class WatcherIndex {
  private static final String ALL_NAMESPACES = "";

  private final List<String> fields;
  private final Map<Scope, Set<Watcher>> byScope = new HashMap<>();

  /// The objects that a watcher can select at most.
  private record Scope(String namespace, Optional<IndexedField> field) {}

  /// @param fields those by which watchers are indexed
  WatcherIndex(List<String> fields) {
    this.fields = fields;
  }

  private Scope scopeOf(Watcher watcher) {
    return new Scope(
        watcher.namespace(), watcher.indexedField().filter(field -> fields.contains(field.path())));
  }

  void add(Watcher watcher) {
    byScope.computeIfAbsent(scopeOf(watcher), _ -> new LinkedHashSet<>()).add(watcher);
  }

  void remove(Watcher watcher) {
    byScope.computeIfPresent(
        scopeOf(watcher),
        (_, watchers) -> {
          watchers.remove(watcher);
          return watchers.isEmpty() ? null : watchers;
        });
  }

  List<Watcher> all() {
    return byScope.values().stream().flatMap(Set::stream).toList();
  }

  void clear() {
    byScope.clear();
  }

  /// Offers each watcher those changes of one commit that it may select, in one call.
  void offer(List<ObjectChange> changes) {
    if (byScope.isEmpty()) {
      return;
    }
    Map<Scope, List<ObjectChange>> offers = new HashMap<>();
    for (ObjectChange change : changes) {
      Set<Scope> scopes = new HashSet<>();
      change.before().ifPresent(object -> addWatchedScopes(object, scopes));
      change.after().ifPresent(object -> addWatchedScopes(object, scopes));
      scopes.forEach(scope -> offers.computeIfAbsent(scope, _ -> new ArrayList<>()).add(change));
    }
    offers.forEach(
        (scope, offered) ->
            byScope.getOrDefault(scope, Set.of()).forEach(watcher -> watcher.offer(offered)));
  }

  private void addWatchedScopes(ObjectVersion object, Set<Scope> scopes) {
    addWatchedScopes(ALL_NAMESPACES, object, scopes);
    if (!object.key().namespace().isEmpty()) {
      addWatchedScopes(object.key().namespace(), object, scopes);
    }
  }

  private void addWatchedScopes(String namespace, ObjectVersion object, Set<Scope> scopes) {
    addIfWatched(new Scope(namespace, Optional.empty()), scopes);
    for (String path : fields) {
      Optional<String> value = object.selectorField(path);
      if (value.isPresent()) {
        addIfWatched(
            new Scope(namespace, Optional.of(new IndexedField(path, value.get()))), scopes);
      } else {
        // In a custom resource the field can be a number, which only the filter can compare.
        byScope.keySet().stream()
            .filter(scope -> scope.namespace().equals(namespace))
            .forEach(scopes::add);
      }
    }
  }

  private void addIfWatched(Scope scope, Set<Scope> scopes) {
    if (byScope.containsKey(scope)) {
      scopes.add(scope);
    }
  }
}
