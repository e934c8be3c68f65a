package io.binnacle.backend.h2;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.backend.h2.log.Frame;
import io.binnacle.backend.h2.sql.Tables;
import io.binnacle.mvcc.commit.Row;
import io.binnacle.mvcc.commit.StoreMutation;
import io.binnacle.spi.value.Bytes;
import io.binnacle.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// How the file of the tables is used.
class TableFileTest {
  private static final int ROWS = 1000;

  @TempDir private Path directory = Path.of("unset");

  /// A checkpoint gave up the lock once, and H2's own tools could open a store in use.
  @Test
  @Tag(Tier.FULL)
  void theFileStaysLockedAfterACheckpoint() throws IOException {
    Path locks = Path.of("/proc/locks");
    Tables tables = Tables.open(directory);
    try {
      add(tables, 1);
      tables.checkpoint();
      String inode = ":" + Files.getAttribute(Tables.file(directory), "unix:ino") + " ";
      assertThat(Files.readString(locks)).contains(inode);
    } finally {
      tables.close();
    }
  }

  /// H2 once copied all rows to the temporary folder first; a full one looked like damage.
  @Test
  void aStartNeedsNoTemporaryFolder() throws Exception {
    Tables tables = Tables.open(directory);
    add(tables, ROWS);
    tables.close();

    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Dh2.maxMemoryRows=10",
                "-Djava.io.tmpdir=" + Tables.file(directory),
                "-cp",
                System.getProperty(
                    "surefire.test.class.path", System.getProperty("java.class.path")),
                TableFileTest.class.getName(),
                directory.toString())
            .inheritIO()
            .start();
    assertThat(process.waitFor()).isZero();
  }

  /// H2 keeps what a transaction deletes, and ran out of memory with replaced values of 900 KB.
  @Test
  void aTransactionDeletesFewLargeValues() throws IOException {
    int revisions = 6;
    Tables tables = Tables.open(directory);
    try {
      for (int i = 0; i < revisions; i++) {
        Bytes value = Bytes.wrap(new byte[900_000]);
        Row row = new Row(2 + i, 0, Bytes.utf8("k"), value, false, 2, 1 + i, 0, i == 0 ? 0 : 1 + i);
        tables.apply(List.of(new Frame(1 + i, List.of(new StoreMutation.KeyChanged(row)))));
      }
      tables.clean(1, 1 + revisions);
      assertThat(tables.metadata().cleanedRevision()).isEqualTo(4);
      while (tables.metadata().cleanedRevision() < 1 + revisions) {
        tables.clean(tables.metadata().cleanedRevision(), 1 + revisions);
      }
      List<Long> left = new ArrayList<>();
      tables.visitRows(row -> left.add(row.revision()));
      assertThat(left).containsExactly(1L + revisions);
    } finally {
      tables.close();
    }
  }

  /// Reads all rows in a process of its own.
  public static void main(String[] args) throws IOException {
    List<Long> revisions = new ArrayList<>();
    Tables tables = Tables.open(Path.of(args[0]));
    tables.visitRows(row -> revisions.add(row.revision()));
    tables.close();
    System.exit(revisions.size() == ROWS ? 0 : 1);
  }

  private static void add(Tables tables, int rows) throws IOException {
    List<StoreMutation> mutations = new ArrayList<>();
    for (int i = 0; i < rows; i++) {
      Row row = new Row(2 + i, 0, Bytes.utf8("k" + i), Bytes.utf8("v"), false, 2 + i, 1, 0, 0);
      mutations.add(new StoreMutation.KeyChanged(row));
    }
    tables.apply(List.of(new Frame(1, mutations)));
  }
}
