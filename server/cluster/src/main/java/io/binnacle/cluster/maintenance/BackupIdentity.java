package io.binnacle.cluster.maintenance;

import io.binnacle.files.DurableFile;
import io.binnacle.files.ReadAccess;
import io.binnacle.spi.storage.Leadership;
import io.binnacle.spi.storage.StorageBackend;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/// The IDs by which a cluster recognizes its scheduled backups.
///
/// They are not in the store, because a restored copy would get them and delete the backups of the
/// original. A replicated or shared store has an ID of its own; any other gets a random one. A file
/// in the data directory lists the IDs that the data had there, so that they survive `migrate`.
public final class BackupIdentity {
  private static final String IDS = "backup-ids";

  private final Path data;

  /// @param data the data directory
  public BackupIdentity(Path data) {
    this.data = data;
  }

  /// Gives up the backups that were made under earlier IDs.
  public void forgetIds() throws IOException {
    DurableFile.delete(data.resolve(IDS));
  }

  /// Returns the file that names the backup for which the hook has not succeeded yet.
  Path pendingHookFile() {
    return data.resolve("backup-hook-pending");
  }

  /// Returns the IDs, the current one last. Records the current one if it is new.
  List<String> ids(StorageBackend storage) throws IOException {
    Path file = data.resolve(IDS);
    List<String> ids = new ArrayList<>(Files.exists(file) ? Files.readAllLines(file) : List.of());
    Optional<String> last = ids.isEmpty() ? Optional.empty() : Optional.of(ids.getLast());
    String current =
        storage
            .leadership()
            .map(Leadership::cluster)
            .or(() -> last)
            .orElseGet(() -> UUID.randomUUID().toString());
    if (!last.equals(Optional.of(current))) {
      ids.add(current);
      DurableFile.write(file, ReadAccess.EVERYBODY, String.join("\n", ids) + "\n");
    }
    return ids;
  }
}
