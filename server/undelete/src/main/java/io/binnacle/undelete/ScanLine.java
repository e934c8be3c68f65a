package io.binnacle.undelete;

import io.binnacle.spi.value.ObjectValue;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// One line of the response to a search: any number of objects, and then the end.
///
/// @param object as it was stored, but decrypted
public record ScanLine(Optional<ObjectValue> object, Optional<End> end) {
  /// What a search has found out besides the objects.
  ///
  /// @param source the name of the backup; empty for the history, and if there is no backup
  /// @param time when the objects were in this state, if that is known
  /// @param cluster the UID of the backup's namespace `kube-system`
  /// @param deletion the newest deletion of the target that the history has
  /// @param deletedEarlier what belonged to the target, but was deleted before it
  /// @param unreadable the storage keys of objects that cannot be decrypted
  /// @param failure why the backup cannot be used
  public record End(
      Optional<String> source,
      Optional<String> time,
      Optional<String> cluster,
      Optional<Deletion> deletion,
      List<ObjectRef> deletedEarlier,
      List<String> unreadable,
      Optional<String> failure) {
    static final End NOTHING = ofHistory(Optional.empty(), List.of(), List.of());

    static End ofHistory(
        Optional<Deletion> deletion, List<ObjectRef> deletedEarlier, List<String> unreadable) {
      return new End(
          Optional.empty(),
          deletion.flatMap(Deletion::time),
          Optional.empty(),
          deletion,
          deletedEarlier,
          unreadable,
          Optional.empty());
    }

    static End ofBackup(
        String name,
        Instant time,
        Optional<String> cluster,
        List<String> unreadable,
        Optional<String> failure) {
      return new End(
          Optional.of(name),
          Optional.of(time.toString()),
          cluster,
          Optional.empty(),
          List.of(),
          unreadable,
          failure);
    }
  }

  /// @param isWhole false if the store has compacted the beginning of the deletion
  /// @param user empty unless this server has handled the request since its start
  public record Deletion(
      String uid, boolean isWhole, Optional<String> time, Optional<String> user) {}
}
