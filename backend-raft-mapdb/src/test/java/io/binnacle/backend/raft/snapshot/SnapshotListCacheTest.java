package io.binnacle.backend.raft.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotListCacheTest {
  private static final FileTime EARLIER = FileTime.fromMillis(1_000_000);

  private final AtomicLong nanos = new AtomicLong();
  @TempDir private Path folder;
  private Path directory;
  private SnapshotListCache listing;

  @BeforeEach
  void listEmptyDirectory() throws IOException {
    directory = Files.createDirectory(folder.resolve("sm"));
    Files.setLastModifiedTime(directory, EARLIER);
    listing = new SnapshotListCache(directory, nanos::get);
    assertThat(listing.files()).isEmpty();
  }

  @Test
  void aChangeWithinTheResolutionOfTheTimestampIsSeen() throws IOException {
    create(directory, 7);
    Files.setLastModifiedTime(directory, EARLIER);

    settle();

    assertThat(listing.files()).map(SnapshotFile::index).containsExactly(7L);
  }

  @Test
  void aSettledDirectoryIsReadAgainOnlyAfterAChange() throws IOException {
    create(directory, 7);
    settle();
    assertThat(listing.files()).isSameAs(listing.files());

    Files.setLastModifiedTime(directory, EARLIER);
    settle();
    create(directory, 9);

    assertThat(listing.files()).map(SnapshotFile::index).containsExactly(7L, 9L);
  }

  @Test
  void aReplacedDirectoryIsSeen() throws IOException {
    settle();
    Path received = Files.createDirectory(folder.resolve("received"));
    create(received, 9);
    Files.setLastModifiedTime(received, EARLIER);
    Files.delete(directory);
    Files.move(received, directory);

    assertThat(listing.files()).map(SnapshotFile::index).containsExactly(9L);
  }

  private void settle() throws IOException {
    listing.files();
    nanos.addAndGet(Duration.ofSeconds(4).toNanos());
    listing.files();
  }

  private static void create(Path directory, long index) throws IOException {
    Files.createFile(SnapshotFile.in(directory, 1, index).path());
  }
}
