package io.binnacle.cluster.keys;

import io.binnacle.files.DurableFile;
import io.binnacle.files.FileErrors;
import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;

/// The [SharedKey]s that an administrator has replaced on purpose, so that the next start accepts
/// them although the store records others. The file `DATA/new-keys` lists their names, one on each
/// line, until the store has recorded them.
public final class AcceptedNewKeys {
  private final Path file;

  /// @param data the data directory
  public AcceptedNewKeys(Path data) {
    this.file = data.resolve("new-keys");
  }

  public void add(Set<SharedKey> keys) throws SpiException {
    Set<SharedKey> all = read();
    all.addAll(keys);
    try {
      SharedKeyList.write(file, all);
    } catch (IOException e) {
      throw SpiException.misconfigured(file + ": cannot be written: " + FileErrors.reason(e));
    }
  }

  public boolean contains(SharedKey key) {
    return read().contains(key);
  }

  public void clear() throws IOException {
    if (Files.exists(file)) {
      DurableFile.delete(file);
    }
  }

  private Set<SharedKey> read() {
    return SharedKeyList.read(file);
  }
}
