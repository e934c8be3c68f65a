package io.binnacle.cluster.doctor;

import io.binnacle.spi.storage.Member;
import io.binnacle.spi.storage.Membership;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageProblem;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// The servers of a store, as one of them knows them at one moment.
///
/// @param members those of a replicated store; none for other stores
/// @param all the names of the members, or of the running servers of a shared store, and `self`
/// @param joining the servers with an unfinished membership change, which are not members
/// @param problems why members are out, as they have reported it, by their names
record Roster(
    String self,
    List<Member> members,
    Set<String> all,
    List<Member> joining,
    Map<String, StorageProblem> problems) {
  Roster(String self, List<Member> members, Set<String> all) {
    this(self, members, all, List.of(), Map.of());
  }

  static Roster of(StorageBackend storage, String self) throws StorageException {
    Set<String> all = new TreeSet<>(Set.of(self));
    List<Member> members = List.of();
    List<Member> joining = List.of();
    if (storage.membership().isPresent()) {
      members = storage.membership().get().members();
      members.forEach(member -> all.add(member.id()));
      joining = storage.membership().get().joining();
    } else {
      storage.leadership().ifPresent(leadership -> all.addAll(leadership.servers()));
    }
    return new Roster(
        self,
        members,
        all,
        joining,
        storage.membership().map(Membership::memberProblems).orElse(Map.of()));
  }

  static Roster alone(String self) {
    return new Roster(self, List.of(), Set.of(self));
  }

  /// Adds what the server has found out about members that are not reachable.
  Roster explainedBy(Map<String, StorageProblem> more) {
    Map<String, StorageProblem> merged = new TreeMap<>(problems);
    merged.putAll(more);
    members.stream()
        .filter(member -> member.reachable() && !problems.containsKey(member.id()))
        .forEach(member -> merged.remove(member.id()));
    return new Roster(self, members, all, joining, merged);
  }

  boolean hasOthers() {
    return all.size() > 1;
  }

  Set<String> running() {
    Set<String> running = new TreeSet<>(all);
    members.stream().filter(member -> !member.reachable()).map(Member::id).forEach(running::remove);
    return running;
  }
}
