package io.binnacle.authz.rbac;

import io.binnacle.apimachinery.hash.SeededHash;
import io.binnacle.authz.rbac.RoleBinding.Subject;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ObjectValue;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/// An index of role bindings by namespace and subject, so that authorization only looks at the
/// bindings of the user. One thread changes it, any thread may read.
final class BindingIndex {
  private final Map<SubjectKey, Map<ObjectKey, RoleBinding>> bySubject = new ConcurrentHashMap<>();

  private final Map<ObjectKey, RoleBinding> byKey = new HashMap<>();

  /// A subject in the namespace of the bindings; the namespace is empty for ClusterRoleBindings.
  private record SubjectKey(String namespace, boolean isGroup, String name) {
    @Override
    public int hashCode() {
      return SeededHash.of(namespace, isGroup, name);
    }
  }

  void put(ObjectKey key, ObjectValue object) {
    RoleBinding binding = RoleBinding.of(object, key.namespace());
    Set<SubjectKey> subjectKeys = subjectKeys(binding);
    for (SubjectKey subjectKey : subjectKeys) {
      bySubject.computeIfAbsent(subjectKey, _ -> new ConcurrentHashMap<>()).put(key, binding);
    }
    Optional.ofNullable(byKey.put(key, binding))
        .ifPresent(
            before -> {
              Set<SubjectKey> obsolete = subjectKeys(before);
              obsolete.removeAll(subjectKeys);
              remove(key, obsolete);
            });
  }

  void remove(ObjectKey key) {
    Optional.ofNullable(byKey.remove(key)).ifPresent(before -> remove(key, subjectKeys(before)));
  }

  private void remove(ObjectKey key, Set<SubjectKey> subjectKeys) {
    for (SubjectKey subjectKey : subjectKeys) {
      bySubject.computeIfPresent(
          subjectKey,
          (_, bindings) -> {
            bindings.remove(key);
            return bindings.isEmpty() ? null : bindings;
          });
    }
  }

  private static Set<SubjectKey> subjectKeys(RoleBinding binding) {
    Set<SubjectKey> subjectKeys = new HashSet<>();
    for (Subject subject : binding.subjects()) {
      subjectKeys.add(new SubjectKey(binding.namespace(), subject.isGroup(), subject.name()));
    }
    return subjectKeys;
  }

  /// Returns the first result for a binding that concerns the user.
  ///
  /// @param namespace the namespace of RoleBindings; empty for ClusterRoleBindings
  /// @param search is called for each binding, more than once if several subjects match
  <T> Optional<T> search(
      UserInfo user, String namespace, Function<RoleBinding, Optional<T>> search) {
    Optional<T> found =
        search(new SubjectKey(namespace, /* isGroup= */ false, user.name()), search);
    if (found.isPresent()) {
      return found;
    }
    for (String group : user.groups()) {
      found = search(new SubjectKey(namespace, /* isGroup= */ true, group), search);
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }

  private <T> Optional<T> search(SubjectKey subjectKey, Function<RoleBinding, Optional<T>> search) {
    for (RoleBinding binding : bySubject.getOrDefault(subjectKey, Map.of()).values()) {
      Optional<T> found = search.apply(binding);
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }

  /// Returns each binding that concerns the user once.
  Set<RoleBinding> of(UserInfo user, String namespace) {
    Set<RoleBinding> bindings = new LinkedHashSet<>();
    search(
        user,
        namespace,
        binding -> {
          bindings.add(binding);
          return Optional.<RoleBinding>empty();
        });
    return bindings;
  }
}
