package io.binnacle.backend.raft;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Searches the directory of a running member, which renames and deletes snapshots and log files in
/// the background.
final class LiveFiles {
  private static final int MAX_ATTEMPTS = 100;

  private LiveFiles() {}

  /// Returns the matching paths, sorted. Starts again if a file disappears during the search, since
  /// skipping it could miss the same file under its new name.
  static List<Path> find(Path directory, Predicate<Path> filter) {
    for (int attempt = 1; ; attempt++) {
      try (Stream<Path> paths = Files.walk(directory)) {
        return paths.filter(filter).sorted().toList();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      } catch (UncheckedIOException e) {
        if (!(e.getCause() instanceof NoSuchFileException) || attempt == MAX_ATTEMPTS) {
          throw e;
        }
      }
    }
  }
}
