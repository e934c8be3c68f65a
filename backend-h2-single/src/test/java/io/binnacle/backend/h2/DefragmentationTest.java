package io.binnacle.backend.h2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.backend.h2.log.Frame;
import io.binnacle.backend.h2.sql.Tables;
import io.binnacle.mvcc.commit.Row;
import io.binnacle.mvcc.commit.StoreMutation;
import io.binnacle.spi.value.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a failed defragmentation leaves can be used, and defragmented later.
class DefragmentationTest {
  @TempDir private Path directory = Path.of("unset");

  private Tables tables;

  @BeforeEach
  void fill() throws IOException {
    tables = Tables.open(directory);
    add(2);
  }

  @AfterEach
  void close() throws IOException {
    tables.close();
  }

  private void add(long revision) throws IOException {
    Row row = new Row(revision, 0, Bytes.utf8("k"), Bytes.utf8("v"), false, 2, revision - 1, 0, 0);
    tables.apply(List.of(new Frame(revision, List.of(new StoreMutation.KeyChanged(row)))));
  }

  private List<Long> revisions() throws IOException {
    List<Long> revisions = new ArrayList<>();
    tables.visitRows(row -> revisions.add(row.revision()));
    return revisions;
  }

  @Test
  void aFileThatCannotBeReplacedIsOpenedAgain() throws IOException {
    Path file = Tables.file(directory);
    Path aside = directory.resolve("aside");
    Files.move(file, aside);
    Files.createDirectories(file.resolve("in the way"));
    assertThatThrownBy(() -> tables.defragment()).isInstanceOf(IOException.class);
    assertThatThrownBy(() -> add(3)).isInstanceOf(IOException.class);

    Files.delete(file.resolve("in the way"));
    Files.delete(file);
    Files.move(aside, file);
    add(3);
    tables.defragment();
    assertThat(revisions()).containsExactly(2L, 3L);
  }

  @Test
  void anUnfinishedCopyIsForgotten() throws Exception {
    rename("leases", "gone");
    assertThatThrownBy(() -> tables.defragment()).isInstanceOf(IOException.class);
    assertThat(directory.resolve("tables-fresh.mv.db")).doesNotExist();

    rename("gone", "leases");
    tables.defragment();
    assertThat(revisions()).containsExactly(2L);
  }

  private void rename(String table, String name) throws Exception {
    String url = "jdbc:h2:ordered:" + directory.resolve("tables");
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      statement.execute("ALTER TABLE " + table + " RENAME TO " + name);
    }
  }
}
