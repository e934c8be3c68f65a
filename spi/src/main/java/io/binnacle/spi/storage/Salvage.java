package io.binnacle.spi.storage;

import io.binnacle.spi.value.Bytes;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// What [Maintenance.Recovery#salvage] found in the files of a store.
///
/// @param revision the newest revision
/// @param keys the number of keys at that revision
/// @param digest the digest of [Maintenance#hash] at that revision
/// @param replica the place of these files in their cluster; empty if there is no other member
/// @since 1.2
public record Salvage(long revision, long keys, Bytes digest, Optional<Replica> replica) {

  /// One member of a cluster with several, as its own files describe it. Of two members, the one
  /// with the higher `term` knows more, and with equal terms the one with the higher `index`.
  ///
  /// @param cluster see [Membership#cluster]
  /// @param id the id by which the other members know this one
  /// @param name the name with which it joined
  /// @param others the addresses of the other members, `host:port`, by their names
  /// @param term the term of the last entry in its log
  /// @param index the index of that entry
  /// @param removed whether it was told that it is no longer a member
  public record Replica(
      String cluster,
      String id,
      String name,
      Map<String, String> others,
      long term,
      long index,
      boolean removed) {
    public Replica {
      others = Collections.unmodifiableMap(new TreeMap<>(others));
    }
  }
}
