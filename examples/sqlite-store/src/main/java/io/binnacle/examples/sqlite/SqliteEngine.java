package io.binnacle.examples.sqlite;

import io.binnacle.spi.storage.StorageEngine;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteErrorCode;

/// Keeps the rows in one table. Reads have their own connection, so they never wait for an fsync.
final class SqliteEngine implements StorageEngine {
  private final Path file;
  private final SqlitePlugin.Config config;
  private Connection writer;
  private Connection reader;
  private PreparedStatement put;
  private PreparedStatement delete;

  SqliteEngine(Path directory, SqlitePlugin.Config config) {
    this.file = directory.resolve("store.db");
    this.config = config;
  }

  @Override
  public void open() throws SQLException {
    SQLiteConfig settings = new SQLiteConfig();
    settings.setJournalMode(SQLiteConfig.JournalMode.WAL);
    // With anything less, a power failure can undo a commit. The second setting is for macOS.
    settings.setSynchronous(SQLiteConfig.SynchronousMode.FULL);
    settings.enableFullSync(true);
    settings.setCacheSize(-1024 * config.cacheMebibytes()); // A negative size is in KiB.
    settings.setGetGeneratedKeys(false); // Saves a query after each insert.
    // As a URI, since the driver would take a question mark in a path for the start of options.
    String url = "jdbc:sqlite:" + file.toUri();
    writer = settings.createConnection(url);
    // SQLite compares blobs as unsigned bytes, which is the order that the server needs.
    execute("CREATE TABLE IF NOT EXISTS rows (key BLOB PRIMARY KEY, value BLOB NOT NULL)");
    put = writer.prepareStatement("REPLACE INTO rows VALUES (?, ?)");
    delete = writer.prepareStatement("DELETE FROM rows WHERE key = ?");
    reader = settings.createConnection(url);
  }

  /// Synchronized, since several threads read at once. Only one writes.
  @Override
  public synchronized List<Row> read(Bytes start, Bytes end, int limit) throws SQLException {
    String sql = "SELECT key, value FROM rows WHERE key >= ? AND key < ? ORDER BY key LIMIT ?";
    try (PreparedStatement select = reader.prepareStatement(sql)) {
      select.setBytes(1, start.unsafeArray());
      select.setBytes(2, end.unsafeArray());
      select.setInt(3, limit);
      List<Row> rows = new ArrayList<>();
      for (ResultSet result = select.executeQuery(); result.next(); ) {
        rows.add(new Row(Bytes.wrap(result.getBytes(1)), Bytes.wrap(result.getBytes(2))));
      }
      return rows;
    }
  }

  @Override
  public void write(List<Row> puts, List<Bytes> deletes) throws SQLException, StorageException {
    try {
      execute("BEGIN IMMEDIATE");
      for (Row row : puts) {
        put.setBytes(1, row.key().unsafeArray());
        put.setBytes(2, row.value().unsafeArray());
        put.executeUpdate();
      }
      for (Bytes key : deletes) {
        delete.setBytes(1, key.unsafeArray());
        delete.executeUpdate();
      }
      execute("COMMIT");
    } catch (SQLException e) {
      if (e.getErrorCode() != SQLiteErrorCode.SQLITE_FULL.code) {
        throw e; // The outcome is unknown, so the server exits.
      }
      // The driver closes a statement that has failed. New connections also end the transaction.
      synchronized (this) {
        close();
        open();
      }
      throw new StorageException(StorageException.Code.NO_SPACE, "the disk is full", e);
    }
  }

  /// Rewrites the database, and empties the log. Reads wait, or they would keep the log in use.
  @Override
  public synchronized void defragment() throws SQLException {
    execute("VACUUM");
    execute("PRAGMA wal_checkpoint(TRUNCATE)");
  }

  @Override
  public boolean erasesDeletedRows() {
    return true;
  }

  @Override
  public void close() throws SQLException {
    // Closes both, and skips one that a failed open() has left null.
    try (Connection _ = writer;
        Connection _ = reader) {}
  }

  private void execute(String sql) throws SQLException {
    try (Statement statement = writer.createStatement()) {
      statement.execute(sql);
    }
  }
}
