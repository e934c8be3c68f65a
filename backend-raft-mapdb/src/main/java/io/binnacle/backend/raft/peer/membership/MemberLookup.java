package io.binnacle.backend.raft.peer.membership;

import io.binnacle.backend.raft.channel.KnownMembers;
import io.binnacle.backend.raft.channel.Refusal;
import io.binnacle.backend.raft.machine.MemberRegistry;
import io.binnacle.backend.raft.machine.RegisteredMember;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds members by their ids, in the replicated registry or, before the log is read, in the
/// address file. Thread-safe.
public final class MemberLookup implements KnownMembers {
  private static final Logger LOG = LoggerFactory.getLogger(MemberLookup.class);

  private final Supplier<MemberRegistry> registry;
  private final MemberAddressFile file;
  private final Founders founders;

  public MemberLookup(
      Supplier<MemberRegistry> registry, MemberAddressFile file, Founders founders) {
    this.founders = founders;
    this.registry = registry;
    this.file = file;
  }

  public MemberRegistry registry() {
    return registry.get();
  }

  /// The address file takes precedence: after a restart, the registry is that of the last snapshot
  /// until there is a leader. Members that do not listen are left out.
  @Override
  public Map<String, String> addresses() {
    Map<String, String> addresses = new TreeMap<>();
    founders.unregistered(registry()).forEach((id, member) -> addresses.put(id, member.address()));
    registry().members().forEach((id, member) -> addresses.put(id, member.address()));
    file.members().forEach((id, member) -> addresses.put(id, member.address()));
    addresses.values().removeIf(String::isEmpty);
    return addresses;
  }

  /// Returns the configured name of a member, or the id of an unknown member.
  public String name(String id) {
    return find(id).map(RegisteredMember::name).orElse(id);
  }

  private Optional<RegisteredMember> find(String id) {
    return Optional.ofNullable(registry().members().get(id))
        .or(() -> file.find(id))
        .or(() -> Optional.ofNullable(founders.members().get(id)));
  }

  /// Refuses removed members.
  @Override
  public Optional<Refusal> refusal(String id) {
    MemberRegistry current = registry();
    if (!current.removed().contains(id)) {
      return Optional.empty();
    }
    String reason = "the member " + id + " was removed from the cluster";
    if (current.members().values().stream()
        .anyMatch(member -> MemberIdentity.hasName(id, member.name()))) {
      reason +=
          ", and replaced by a server of its name that started without data. If this directory is on"
              + " a volume that was not mounted then, it is outdated, and the volume hides the"
              + " member's current data. Unless the cluster has a quorum without this server, unmount"
              + " the volume and start the server again";
    }
    return Optional.of(new Refusal(Refusal.Kind.REMOVED, reason));
  }

  /// Writes the registry to the address file.
  public void saveAddresses() {
    try {
      file.save(registry());
    } catch (IOException e) {
      LOG.atError().setCause(e).log("failed to write the file with the members' addresses");
    }
  }
}
