package io.binnacle.cluster.maintenance;

import io.binnacle.apimachinery.value.TextLists;
import io.binnacle.spi.storage.Member;
import io.binnacle.spi.storage.Membership;
import io.binnacle.spi.storage.Release;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// The members of the store as JSON for clients.
final class MemberList {
  private MemberList() {}

  static ObjectValue of(Membership membership) throws StorageException {
    // At the same time, since each of the two questions waits for members that do not answer.
    CompletableFuture<Map<String, Optional<Release>>> releases =
        CompletableFuture.supplyAsync(membership::releases, Thread::startVirtualThread);
    List<Value> members = new ArrayList<>();
    List<Member> current = membership.members();
    for (Member member : current) {
      ObjectValue.Builder item = item(member, member.role().name().toLowerCase(Locale.ROOT));
      Optional<Release> release = releases.join().getOrDefault(member.id(), Optional.empty());
      if (release.isPresent()) {
        item.put("version", release.get().version())
            .put("knownFeatures", TextLists.sorted(release.get().features()));
      }
      members.add(item.build());
    }
    ObjectValue list =
        ObjectValue.builder()
            .put("cluster", membership.cluster())
            .put("self", membership.self())
            .put("members", new ListValue(members))
            .build();
    // Apart from the members, since clients take those for the servers that they can use.
    List<Value> joining =
        membership.joining().stream()
            .filter(server -> current.stream().noneMatch(member -> member.id().equals(server.id())))
            .<Value>map(server -> item(server, "joining").build())
            .toList();
    return joining.isEmpty() ? list : list.with("joining", new ListValue(joining));
  }

  private static ObjectValue.Builder item(Member member, String role) {
    return ObjectValue.builder()
        .put("name", member.id())
        .put("role", role)
        .put("address", member.address())
        .put("appliedIndex", member.appliedIndex())
        .put("lag", member.lag())
        .put("reachable", member.reachable());
  }
}
