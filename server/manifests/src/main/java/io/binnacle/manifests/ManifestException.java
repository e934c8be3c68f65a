package io.binnacle.manifests;

import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;

/// Reports a manifest that cannot be read or applied. The message begins with `FILE:LINE:`.
public final class ManifestException extends SpiException {
  /// @param place the file, and the line if it is known
  ManifestException(ErrorKind kind, String place, String problem) {
    super(kind, "MANIFEST", place + ": " + problem);
  }

  ManifestException(String place, String problem) {
    this(ErrorKind.CALLER, place, problem);
  }
}
