package io.binnacle.backend.h2;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.backend.h2.log.Frame;
import io.binnacle.backend.h2.sql.Tables;
import io.binnacle.mvcc.commit.Row;
import io.binnacle.mvcc.commit.StoreMutation;
import io.binnacle.spi.value.Bytes;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TableErrorTest {
  @TempDir private Path directory = Path.of("unset");

  /// Taken for a failure of the disk, it was tried again every second for ever.
  @Test
  void anErrorOfTheTablesThreadReachesTheCaller() throws Exception {
    Tables tables = Tables.open(directory);
    try {
      Row row = new Row(2, 0, Bytes.utf8("k"), Bytes.utf8("v"), false, 2, 1, 0, 0);
      tables.apply(List.of(new Frame(1, List.of(new StoreMutation.KeyChanged(row)))));
      assertThatThrownBy(
              () ->
                  tables.visitRows(
                      _ -> {
                        throw new OutOfMemoryError("Java heap space");
                      }))
          .isInstanceOf(OutOfMemoryError.class);
    } finally {
      tables.close();
    }
  }
}
