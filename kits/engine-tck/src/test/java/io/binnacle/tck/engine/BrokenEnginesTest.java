package io.binnacle.tck.engine;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.spi.storage.StorageEngine;
import io.binnacle.spi.value.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The contract notices the mistakes that an engine's author is likely to make.
class BrokenEnginesTest {
  @TempDir private Path root = Path.of("unset");

  private RowsContract contract(Function<Path, StorageEngine> engines) {
    RowsContract contract =
        new RowsContract() {
          @Override
          StorageEngine newEngine(Path directory) {
            return engines.apply(directory);
          }
        };
    contract.root = root;
    return contract;
  }

  @Test
  void signedOrder() {
    RowsContract contract =
        contract(
            directory ->
                new FileEngine(directory) {
                  @Override
                  public synchronized List<Row> read(Bytes start, Bytes end, int limit)
                      throws IOException {
                    return super.read(start, end, limit).stream()
                        .sorted(
                            Comparator.comparing(row -> row.key().unsafeArray(), Arrays::compare))
                        .toList();
                  }
                });

    assertThatThrownBy(contract::keysAreOrderedAsUnsignedBytes).isInstanceOf(AssertionError.class);
  }

  @Test
  void writesThatWaitInTheHeap() {
    RowsContract contract =
        contract(
            directory ->
                new FileEngine(directory) {
                  @Override
                  public synchronized void write(List<Row> puts, List<Bytes> deletes) {}
                });

    assertThatThrownBy(contract::aBatchIsInTheFilesWhenWriteReturns)
        .hasMessageContaining("a copy of the directory");
  }

  @Test
  void aFalsePromiseToEraseRows() {
    RowsContract contract =
        contract(
            directory ->
                new FileEngine(directory) {
                  @Override
                  public synchronized void write(List<Row> puts, List<Bytes> deletes)
                      throws Exception {
                    Files.writeString(
                        directory.resolve("log"),
                        puts.toString(),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.APPEND);
                    super.write(puts, deletes);
                  }
                });

    assertThatThrownBy(contract::aDefragmentationKeepsTheRowsAndErasesWhatItPromises)
        .hasMessageContaining("contains a deleted row");
  }
}
