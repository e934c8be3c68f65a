package io.binnacle.backend.raft.peer.membership;

import io.binnacle.spi.Entrance;
import io.binnacle.spi.PeerNetwork;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// What a server needs to join its cluster again after it has lost its files.
///
/// @param formerId the member that it was, which the leader removes
/// @param addresses where members may run
public record PendingRejoin(String formerId, List<String> addresses) {
  /// @param known the addresses that the former member had stored
  public static PendingRejoin of(String formerId, MemberAddressFile known, PeerNetwork network) {
    Set<String> addresses = new LinkedHashSet<>();
    known.members().values().forEach(member -> addresses.add(member.address()));
    addresses.addAll(network.peerAddresses());
    if (network.entrance() instanceof Entrance.Join join) {
      addresses.addAll(join.members().values());
    }
    return new PendingRejoin(
        formerId, MembershipClient.seeds(addresses, network.advertisedAddress()));
  }
}
