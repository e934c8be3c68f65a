package io.binnacle.compatibility.cluster;

import io.binnacle.testing.FileDamage;
import java.io.File;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/// The kinds of files in a member's store.
enum StoreFile {
  OPEN_LOG("log_inprogress_\\d+"),
  CLOSED_LOG("log_\\d+-\\d+"),
  SNAPSHOT("snapshot-.*\\.mapdb"),
  VOTE("raft-meta"),
  CONFIGURATION("raft-meta\\.conf"),
  MEMBER("member"),
  METADATA("metadata"),
  LAST_INDEX("last-index"),
  PEERS("peers");

  private final String namePattern;

  StoreFile(String namePattern) {
    this.namePattern = namePattern;
  }

  List<FileDamage> damages() {
    // A changed or shortened address could make a server connect to a host outside the test.
    return this == PEERS
        ? List.of(FileDamage.ZEROED_BLOCK, FileDamage.REMOVAL)
        : List.of(
            FileDamage.CHANGED_BIT,
            FileDamage.ZEROED_BLOCK,
            FileDamage.TRUNCATION,
            FileDamage.REMOVAL);
  }

  /// Returns the files of this kind that are in use, sorted by name.
  List<Path> in(Path data) {
    File store = data.resolve("store").toFile();
    Stream<File> ofGroup =
        children(new File(store, "log")).flatMap(StoreFile::children).flatMap(StoreFile::children);
    return Stream.concat(children(store), ofGroup)
        .filter(file -> file.getName().matches(namePattern))
        .map(File::toPath)
        .sorted()
        .toList();
  }

  /// Unlike `Files.walk`, does not fail if the server deletes a file meanwhile.
  private static Stream<File> children(File directory) {
    return Stream.ofNullable(directory.listFiles()).flatMap(Arrays::stream);
  }
}
