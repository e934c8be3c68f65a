package io.binnacle.cluster.keys;

import io.binnacle.files.DurableFile;
import io.binnacle.files.ReadAccess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Collectors;

/// A file with names of [SharedKey]s, one on each line.
final class SharedKeyList {
  private SharedKeyList() {}

  /// A damaged file counts as far as it can be read, and a missing one is empty.
  static Set<SharedKey> read(Path file) {
    Set<SharedKey> keys = EnumSet.noneOf(SharedKey.class);
    try {
      for (String line : Files.readAllLines(file, StandardCharsets.ISO_8859_1)) {
        SharedKey.of(line).ifPresent(keys::add);
      }
    } catch (IOException missing) {
      keys.clear();
    }
    return keys;
  }

  static void write(Path file, Set<SharedKey> keys) throws IOException {
    DurableFile.write(
        file,
        ReadAccess.EVERYBODY,
        keys.stream().sorted().map(key -> key.id() + "\n").collect(Collectors.joining()));
  }
}
