package io.binnacle.backend.raft.peer;

import io.binnacle.backend.raft.channel.ClusterIds;
import io.binnacle.backend.raft.machine.MemberRegistry;
import io.binnacle.backend.raft.machine.RegisteredMember;
import io.binnacle.backend.raft.machine.StoreStateMachine;
import io.binnacle.backend.raft.peer.log.FileCorruption;
import io.binnacle.backend.raft.peer.log.LogReplay;
import io.binnacle.backend.raft.peer.log.LostWrites;
import io.binnacle.backend.raft.peer.membership.MemberAddressFile;
import io.binnacle.backend.raft.peer.membership.MemberIdentity;
import io.binnacle.backend.raft.peer.membership.RejectionMarker;
import io.binnacle.backend.raft.peer.repair.MemberReplacement;
import io.binnacle.backend.raft.peer.repair.StoreVerifier;
import io.binnacle.mvcc.StoreRevision;
import io.binnacle.spi.storage.LastGoodState;
import io.binnacle.spi.storage.Salvage;
import io.binnacle.spi.storage.SnapshotSink;
import io.binnacle.spi.storage.StorageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/// Takes the state out of the files of a stopped member, and begins a new cluster in its place.
public final class StoppedMember {
  private StoppedMember() {}

  /// Writes the state of a member as a backup. Changes none of its files.
  ///
  /// @param acceptsLosses whether to write the state before the first damaged entry. A server that
  ///   has not finished replacing its damaged member then has that member's state
  /// @throws StorageException `CORRUPT` naming a damaged file, `MEMBER` when the member has not
  ///   finished joining
  public static LastGoodState salvage(Path directory, SnapshotSink sink, boolean acceptsLosses)
      throws IOException, StorageException {
    try {
      return replay(directory, sink, acceptsLosses);
    } catch (StorageException e) {
      Path former = new MemberReplacement(directory).formerDirectory();
      if (!acceptsLosses
          || e.reason() != StorageException.Code.MEMBER
          || StoreVerifier.identity(former).isEmpty()) {
        throw e;
      }
      return replay(former, sink, acceptsLosses);
    }
  }

  private static LastGoodState replay(Path directory, SnapshotSink sink, boolean acceptsLosses)
      throws IOException, StorageException {
    Optional<MemberIdentity> identity = StoreVerifier.identity(directory);
    if (identity.isEmpty()) {
      StoreStateMachine empty = new StoreStateMachine(StoreStateMachine.emptyState());
      return new LastGoodState(write(directory, empty, Optional.empty(), sink), List.of());
    }
    StoreVerifier store =
        new StoreVerifier(directory, identity.get(), /* decodesSnapshots= */ false);
    List<FileCorruption> damage = store.damageToState();
    if (!damage.isEmpty() && !acceptsLosses) {
      throw new StorageException(
          StorageException.Code.CORRUPT, store.withAdvice(damage.getFirst()));
    }
    LogReplay replay = LogReplay.of(store.log());
    List<String> losses = new ArrayList<>(damage.stream().map(FileCorruption::message).toList());
    if (!damage.isEmpty()) {
      if (replay.machine().isUnwritten()) {
        throw new StorageException(
            StorageException.Code.CORRUPT,
            losses.getFirst()
                + "; no earlier state is left, so use another member or restore a backup");
      }
      losses.addAll(LostWrites.describe(store.log(), replay, store.lastIndex()));
    }
    return new LastGoodState(
        write(
            directory,
            replay.machine(),
            replica(directory, identity.get(), replay, !damage.isEmpty()),
            sink),
        losses);
  }

  private static Salvage write(
      Path directory,
      StoreStateMachine machine,
      Optional<Salvage.Replica> replica,
      SnapshotSink sink)
      throws IOException, StorageException {
    // A start would propose this backup, which only a store without writes takes.
    if (machine.isUnwritten() && BackupRestore.hasSavedBackup(directory)) {
      return BackupRestore.salvageSavedBackup(directory, sink, replica);
    }
    StoreRevision newest = machine.timeline().newest();
    newest.snapshot(machine.leaseTtls(), sink);
    return new Salvage(newest.number(), newest.state().size(), newest.hash(), replica);
  }

  private static Optional<Salvage.Replica> replica(
      Path directory, MemberIdentity identity, LogReplay replay, boolean isDamaged)
      throws IOException, StorageException {
    MemberRegistry registry = replay.machine().registry();
    Map<String, RegisteredMember> members = new TreeMap<>(registry.members());
    if (isDamaged) {
      // Members may have joined after the last good entry, and must learn that they are superseded.
      members.putAll(new MemberAddressFile(directory).members());
    }
    RegisteredMember self = members.remove(identity.member());
    boolean knowsItsRemoval = registry.removed().contains(identity.member());
    // Only a founder is a member before it is in the registry.
    if (self == null && !knowsItsRemoval && identity.origin() != MemberIdentity.Origin.FOUNDER) {
      throw new StorageException(
          StorageException.Code.MEMBER,
          "this member has not finished joining its cluster, so it lacks data; use another member,"
              + " or restore a backup");
    }
    if (members.isEmpty()) {
      return Optional.empty();
    }
    Map<String, String> others = new TreeMap<>();
    members.values().forEach(member -> others.put(member.name(), member.address()));
    return Optional.of(
        new Salvage.Replica(
            identity.cluster().toString(),
            identity.member(),
            self == null ? identity.member() : self.name(),
            others,
            replay.term(),
            replay.index(),
            knowsItsRemoval || RejectionMarker.REMOVED.exists(directory)));
  }

  /// Makes a directory without a log that of the first member of a cluster which replaces the
  /// former one.
  ///
  /// The member keeps its id. The former members compare it with the certificate that they see
  /// before they say who they are, and only then can they be told that they were removed.
  public static void supersede(Path directory, Salvage.Replica former) throws IOException {
    if (Files.exists(MemberIdentity.file(directory))) {
      throw new IOException(directory + " already belongs to a member");
    }
    MemberIdentity.write(
        directory,
        new MemberIdentity(
            ClusterIds.successorOf(UUID.fromString(former.cluster())),
            former.id(),
            MemberIdentity.Origin.FOUNDER));
  }
}
