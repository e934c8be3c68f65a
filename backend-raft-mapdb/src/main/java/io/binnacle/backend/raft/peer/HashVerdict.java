package io.binnacle.backend.raft.peer;

import io.binnacle.spi.storage.StorageProblem;
import io.binnacle.spi.value.Bytes;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/// What the comparisons of the members' state hashes have shown. Only a majority clears a member or
/// proves it corrupt: the leader can be the corrupt one, and silence proves nothing.
///
/// @param suspects the IDs of the members that differ; empty if all is well
/// @param isCertain whether all suspects are corrupt; otherwise, at least one of them is
record HashVerdict(Set<String> suspects, boolean isCertain) {
  static final HashVerdict SOUND = new HashVerdict(Set.of(), /* isCertain= */ true);

  HashVerdict {
    suspects = Collections.unmodifiableSet(new TreeSet<>(suspects));
  }

  /// Returns the verdict after another comparison.
  ///
  /// @param hashes those of the members that have responded, at one revision
  /// @param members the number of all members
  HashVerdict after(Map<String, Bytes> hashes, int members) {
    Optional<Bytes> majority =
        hashes.values().stream()
            .filter(hash -> Collections.frequency(hashes.values(), hash) > members / 2)
            .findFirst();
    if (majority.isEmpty()) {
      return suspects.isEmpty() && hashes.values().stream().distinct().count() > 1
          ? new HashVerdict(hashes.keySet(), /* isCertain= */ false)
          : this;
    }
    Set<String> remaining = new HashSet<>(suspects);
    remaining.removeAll(hashes.keySet());
    boolean staysCertain = isCertain || remaining.isEmpty();
    hashes.forEach(
        (member, hash) -> {
          if (!hash.equals(majority.get())) {
            remaining.add(member);
          }
        });
    return new HashVerdict(remaining, staysCertain);
  }

  /// Returns the verdict without the members that have been removed.
  HashVerdict among(Set<String> members) {
    if (members.containsAll(suspects)) {
      return this;
    }
    return isCertain
        ? new HashVerdict(
            suspects.stream().filter(members::contains).collect(Collectors.toSet()), isCertain)
        : SOUND;
  }

  /// @param names returns the name of a member by its ID
  Optional<StorageProblem> problem(Function<String, String> names) {
    if (suspects.isEmpty()) {
      return Optional.empty();
    }
    String list = suspects.stream().map(names).sorted().collect(Collectors.joining(", "));
    return Optional.of(
        StorageProblem.critical(
            "data-differs",
            isCertain
                ? "the data of " + list + " differs from that of the majority"
                : "the members' data differs, and no majority has confirmed that of " + list,
            isCertain
                ? "remove each of these members, and rejoin it with an empty data directory"
                : "erase no member yet; start the stopped ones, or compare each member's objects"));
  }
}
