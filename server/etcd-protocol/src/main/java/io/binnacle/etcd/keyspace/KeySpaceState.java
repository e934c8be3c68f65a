package io.binnacle.etcd.keyspace;

import io.binnacle.spi.storage.KeyRange;
import io.etcd.jetcd.api.AlarmMember;
import java.util.List;

/// What every request depends on besides its own keys. It is one key of the store, and each write
/// has the condition that this key has not changed.
///
/// @param compactedRevision the revision to which clients have compacted; 0 for none
/// @param authRevision rises with each change of users and roles; 0 before the first
/// @param alarms the active alarms
/// @param locked whether one transaction has the key space to itself
/// @param deletedRanges ranges whose keys are deleted for clients and may still be in the store, as
///   [KeyRanges#union] returns them
public record KeySpaceState(
    long compactedRevision,
    long authRevision,
    List<AlarmMember> alarms,
    boolean locked,
    List<KeyRange> deletedRanges) {
  public static final KeySpaceState INITIAL =
      new KeySpaceState(0, 0, List.of(), /* locked= */ false, List.of());

  public KeySpaceState {
    alarms = List.copyOf(alarms);
    deletedRanges = List.copyOf(deletedRanges);
  }

  /// Whether everybody may write.
  boolean isOpen() {
    return !locked && deletedRanges.isEmpty();
  }

  /// @param type a value of `AlarmType`
  public boolean hasAlarm(int type) {
    return !alarms.isEmpty() && alarms.stream().anyMatch(alarm -> alarm.getAlarmValue() == type);
  }

  public KeySpaceState withCompactedRevision(long revision) {
    return new KeySpaceState(revision, authRevision, alarms, locked, deletedRanges);
  }

  public KeySpaceState withAlarms(List<AlarmMember> active) {
    return new KeySpaceState(compactedRevision, authRevision, active, locked, deletedRanges);
  }

  KeySpaceState withNextAuthRevision() {
    return new KeySpaceState(compactedRevision, authRevision + 1, alarms, locked, deletedRanges);
  }

  KeySpaceState withLock() {
    return new KeySpaceState(
        compactedRevision, authRevision, alarms, /* locked= */ true, List.of());
  }

  KeySpaceState withDeletedRanges(List<KeyRange> ranges) {
    return new KeySpaceState(compactedRevision, authRevision, alarms, /* locked= */ false, ranges);
  }

  KeySpaceState opened() {
    return withDeletedRanges(List.of());
  }
}
