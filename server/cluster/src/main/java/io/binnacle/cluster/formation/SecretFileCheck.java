package io.binnacle.cluster.formation;

import io.binnacle.cluster.doctor.Check;
import io.binnacle.cluster.doctor.Finding;
import io.binnacle.cluster.join.ClusterSecret;
import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.Set;

/// Checks `--cluster-secret-file`. A member serves without it, so only this shows that it is
/// broken.
public final class SecretFileCheck {
  private SecretFileCheck() {}

  public static Optional<Finding> finding(Path file) {
    try {
      ClusterSecret.read(file);
      Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(file);
      if (permissions.contains(PosixFilePermission.OTHERS_READ)
          || permissions.contains(PosixFilePermission.OTHERS_WRITE)) {
        return Optional.of(
            Check.PERMISSIONS
                .warning(
                    "all users can access the cluster secret %s (%s), which gives access to the CA keys"
                        .formatted(file, PosixFilePermissions.toString(permissions)),
                    "run chmod o-rw " + file)
                .about(file.toString()));
      }
      return Optional.empty();
    } catch (SpiException e) {
      return Optional.of(
          Check.CLUSTER_SECRET.warning(
              e.getMessage() + "; this server admits no other, and cannot notice a second cluster",
              "put the other servers' secret into the file; no restart is needed"));
    } catch (IOException | UnsupportedOperationException noPermissions) {
      return Optional.empty();
    }
  }
}
