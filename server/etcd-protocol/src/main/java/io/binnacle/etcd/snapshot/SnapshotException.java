package io.binnacle.etcd.snapshot;

import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;

/// A file is no snapshot of etcd, or a damaged one. The message does not name the file.
public final class SnapshotException extends SpiException {
  private static final String CODE = "ETCD_SNAPSHOT";

  private SnapshotException(ErrorKind kind, String message) {
    super(kind, CODE, message);
  }

  static SnapshotException damaged(String what) {
    return new SnapshotException(ErrorKind.CORRUPT, "it is damaged: " + what);
  }

  static SnapshotException notASnapshot(String why) {
    return new SnapshotException(ErrorKind.CALLER, "it is not an etcd snapshot: " + why);
  }

  /// The snapshot has something that a store cannot hold.
  static SnapshotException unsupported(String what) {
    return new SnapshotException(ErrorKind.CALLER, what);
  }
}
