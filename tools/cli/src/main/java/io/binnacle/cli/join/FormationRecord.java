package io.binnacle.cli.join;

import io.binnacle.cluster.join.TextMaps;
import io.binnacle.cluster.release.VersionRecord;
import io.binnacle.server.storage.VersionHint;
import io.binnacle.spi.Entrance;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.tls.PeerSettings;
import io.binnacle.tls.SharedPkiFiles;
import java.nio.file.Path;

/// What a server keeps in its join record when the cluster secret admits it.
///
/// The record is written first, with the keys in it, and decides: a start that finds them there
/// finishes the admission.
final class FormationRecord {
  private static final String BY_SECRET = "bySecret";
  private static final String FILES = "files";

  private final Path data;
  private final Path pki;
  private final ClusterJoin join;

  FormationRecord(Path data, ClusterJoin join) {
    this.data = data;
    this.pki = data.resolve("pki");
    this.join = join;
  }

  /// @param offer the response of a member, or what the first founder has decided
  PeerSettings save(ObjectValue offer, PeerSettings self) throws SpiException {
    if (offer.has(FILES)) {
      SharedPkiFiles.requireWritable(pki, TextMaps.read(offer, FILES));
    }
    join.saveRecord(offer.without("name").with(BY_SECRET, Value.of(true)));
    return apply(self);
  }

  /// Returns the settings with the entrance of the record, whichever way the server has come in.
  PeerSettings apply(PeerSettings self) throws SpiException {
    ObjectValue saved = join.readRecord().orElse(ObjectValue.empty());
    Entrance entrance = join.recordedEntrance();
    if (!saved.flag(BY_SECRET) || !(entrance instanceof Entrance.Join cluster)) {
      return self.withEntrance(entrance);
    }
    if (saved.has(FILES)) {
      SharedPkiFiles.write(pki, TextMaps.read(saved, FILES));
      if (saved.has("features")) {
        VersionHint.update(data, VersionRecord.ofFeatures(saved.texts("features")));
      }
      join.saveRecord(saved.without(FILES));
    }
    return self.admittedBySecret(cluster, TextMaps.read(saved, "founders"));
  }
}
