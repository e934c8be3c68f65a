package io.binnacle.cluster.formation;

import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.files.DurableFile;
import io.binnacle.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// `DATA/cluster-state.json`, the last [ClusterState] of a server. A restarted member cannot read
/// its own log without a quorum, which is just when two clusters must be compared.
///
/// The file can be lost: the other servers have the same facts.
public final class ClusterStateFile {
  public static final String NAME = "cluster-state.json";

  private static final Logger LOG = LoggerFactory.getLogger(ClusterStateFile.class);

  private final Path file;

  /// @param data the data directory
  public ClusterStateFile(Path data) {
    this.file = data.resolve(NAME);
  }

  Optional<ClusterState> read() {
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    try {
      return Optional.of(Json.read(Files.readAllBytes(file), ClusterState.class));
    } catch (IOException | MalformedException e) {
      LOG.atWarn()
          .addKeyValue("file", file)
          .addKeyValue("reason", e.getMessage())
          .log("cannot read the last state of the cluster; using that of the other servers");
      return Optional.empty();
    }
  }

  public void write(ClusterState state) throws IOException {
    DurableFile.writePrivate(file, Json.text(state));
  }

  /// Records that the next start begins a new cluster with the data of another one.
  ///
  /// @param revision that of the data
  /// @param revisionBump by how much the new store has advanced it
  /// @param supersedes the ID of the cluster that `recover` has ended; empty after a restore
  public void writeRestored(Instant now, long revision, long revisionBump, String supersedes)
      throws IOException {
    ClusterState.Origin origin =
        new ClusterState.Origin(
            now.toEpochMilli(),
            revision,
            revision + revisionBump,
            /* isUnknown= */ false,
            supersedes);
    write(
        new ClusterState(
            "", origin, /* hasQuorum= */ false, origin.firstRevision(), Map.of(), List.of()));
  }
}
