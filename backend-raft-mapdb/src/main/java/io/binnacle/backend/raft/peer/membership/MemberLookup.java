package io.binnacle.backend.raft.peer.membership;

import io.binnacle.backend.raft.channel.ConnectionFilter;
import io.binnacle.backend.raft.machine.MemberRegistry;
import io.binnacle.backend.raft.machine.RegisteredMember;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds members by their ids, in the replicated registry or, before the log is read, in the
/// address file. Thread-safe.
public final class MemberLookup implements ConnectionFilter {
  private static final Logger LOG = LoggerFactory.getLogger(MemberLookup.class);

  private final Supplier<MemberRegistry> registry;
  private final MemberAddressFile file;

  public MemberLookup(Supplier<MemberRegistry> registry, MemberAddressFile file) {
    this.registry = registry;
    this.file = file;
  }

  public MemberRegistry registry() {
    return registry.get();
  }

  /// Returns the address of a member as `host:port`; empty if it is unknown or the member does not
  /// listen.
  public Optional<String> address(String id) {
    return find(id).map(RegisteredMember::address).filter(address -> !address.isEmpty());
  }

  /// Returns the configured name of a member, or the id of an unknown member.
  public String name(String id) {
    return find(id).map(RegisteredMember::name).orElse(id);
  }

  private Optional<RegisteredMember> find(String id) {
    return Optional.ofNullable(registry().members().get(id)).or(() -> file.find(id));
  }

  /// Refuses removed members.
  @Override
  public Optional<Refusal> refusal(String id) {
    boolean isMemberRemoved = registry().removed().contains(id);
    return isMemberRemoved
        ? Optional.of(
            new Refusal(isMemberRemoved, "the member " + id + " was removed from the cluster"))
        : Optional.empty();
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
