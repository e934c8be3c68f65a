package io.binnacle.tck.engine;

import io.binnacle.spi.storage.StorageEngine;
import io.binnacle.spi.value.Bytes;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/// An engine with one file for each row, so that tests can look at rows and damage them. It needs
/// little heap, and neither syncs nor survives a crash within a batch.
class FileEngine implements StorageEngine {
  private final Path directory;
  private final NavigableSet<Bytes> keys = new TreeSet<>();

  FileEngine(Path directory) {
    this.directory = directory;
  }

  @Override
  public synchronized void open() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.matches("\\p{XDigit}+"))
          .forEach(name -> keys.add(Bytes.wrap(HexFormat.of().parseHex(name))));
    }
  }

  @Override
  public synchronized List<Row> read(Bytes start, Bytes end, int limit) throws IOException {
    List<Row> rows = new ArrayList<>();
    for (Bytes key : keys.subSet(start, end)) {
      if (rows.size() == limit) {
        break;
      }
      try (InputStream in = new FileInputStream(file(key).toFile())) {
        rows.add(new Row(key, Bytes.wrap(in.readAllBytes())));
      }
    }
    return rows;
  }

  @Override
  public synchronized void write(List<Row> puts, List<Bytes> deletes) throws Exception {
    for (Row row : puts) {
      Files.write(file(row.key()), row.value().unsafeArray());
      keys.add(row.key());
    }
    for (Bytes key : deletes) {
      Files.deleteIfExists(file(key));
      keys.remove(key);
    }
  }

  @Override
  public void defragment() {}

  @Override
  public boolean erasesDeletedRows() {
    return true;
  }

  @Override
  public synchronized void close() {
    keys.clear();
  }

  private Path file(Bytes key) {
    return directory.resolve(HexFormat.of().formatHex(key.unsafeArray()));
  }
}
