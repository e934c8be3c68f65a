package io.binnacle.cluster.keys;

import io.binnacle.files.DurableFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;

/// Knows which [SharedKey]s a data directory must have, so that a lost key is not taken for one
/// that was never created. The file `DATA/shared-keys` lists their names, one on each line.
public final class KeyInventory {
  private static final String FILE = "shared-keys";

  private final Path data;

  /// @param data the data directory
  public KeyInventory(Path data) {
    this.data = data;
  }

  /// Returns the keys that a directory with a store must have.
  public Set<SharedKey> expected(KeyFiles found) {
    Set<SharedKey> expected = recorded();
    if (expected.isEmpty()) {
      // An earlier release has used the directory, or no server has yet.
      expected.addAll(found.present());
      expected.remove(SharedKey.ROTATION);
    }
    expected.addAll(SharedKey.ESSENTIAL);
    return expected;
  }

  private Set<SharedKey> recorded() {
    return SharedKeyList.read(data.resolve(FILE));
  }

  void record(Set<SharedKey> keys) throws IOException {
    if (!recorded().equals(keys)) {
      SharedKeyList.write(data.resolve(FILE), keys);
    }
  }

  /// Forgets the keys, because the directory gets another store.
  public void reset() throws IOException {
    DurableFile.delete(data.resolve(FILE));
  }
}
