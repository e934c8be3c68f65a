package io.binnacle.cluster.maintenance;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.binnacle.spi.storage.Member;
import io.binnacle.spi.storage.Membership;
import io.binnacle.spi.storage.Release;
import io.binnacle.spi.storage.StorageException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// The response of `/binnacle/members`.
///
/// @param joining separate from the members, since clients take those for the servers that they can
///   use
public record MemberList(
    String cluster,
    String self,
    List<Item> members,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Item> joining) {
  public static final String PATH = "/binnacle/members";

  /// @param version empty if the member has not reported its release
  public record Item(
      String name,
      String role,
      String address,
      long appliedIndex,
      long lag,
      boolean reachable,
      Optional<String> version,
      Optional<List<String>> knownFeatures) {
    private static Item of(Member member, String role, Optional<Release> release) {
      return new Item(
          member.id(),
          role,
          member.address(),
          member.appliedIndex(),
          member.lag(),
          member.reachable(),
          release.map(Release::version),
          release.map(known -> known.features().stream().sorted().toList()));
    }
  }

  static MemberList of(Membership membership) throws StorageException {
    // At the same time, since each of the two questions waits for members that do not answer.
    CompletableFuture<Map<String, Optional<Release>>> releases =
        CompletableFuture.supplyAsync(membership::releases, Thread::startVirtualThread);
    List<Item> members = new ArrayList<>();
    List<Member> current = membership.members();
    for (Member member : current) {
      Optional<Release> release = releases.join().getOrDefault(member.id(), Optional.empty());
      members.add(Item.of(member, member.role().name().toLowerCase(Locale.ROOT), release));
    }
    List<Item> joining =
        membership.joining().stream()
            .filter(server -> current.stream().noneMatch(member -> member.id().equals(server.id())))
            .map(server -> Item.of(server, "joining", Optional.empty()))
            .toList();
    return new MemberList(membership.cluster(), membership.self(), members, joining);
  }
}
