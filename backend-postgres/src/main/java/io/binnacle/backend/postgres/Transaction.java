package io.binnacle.backend.postgres;

import io.binnacle.spi.value.Bytes;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Runs statements in one transaction. Parameters are what JDBC takes, and [Bytes]. Confined to one
/// thread.
final class Transaction {
  /// Few, since a row may have megabytes.
  private static final int ROWS_PER_FETCH = 64;

  private final Connection connection;

  @FunctionalInterface
  interface RowReader<T> {
    T read(ResultSet row) throws SQLException;
  }

  @FunctionalInterface
  interface RowVisitor<E extends Exception> {
    /// Returns whether to go on.
    boolean visit(ResultSet row) throws SQLException, E;
  }

  Transaction(Connection connection) {
    this.connection = connection;
  }

  /// Returns the number of changed rows.
  int execute(String sql, Object... parameters) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      bind(statement, parameters);
      statement.execute();
      return statement.getUpdateCount();
    }
  }

  <T> List<T> list(String sql, RowReader<T> reader, Object... parameters) throws SQLException {
    List<T> rows = new ArrayList<>();
    visit(sql, row -> rows.add(reader.read(row)), parameters);
    return rows;
  }

  <T> Optional<T> first(String sql, RowReader<T> reader, Object... parameters) throws SQLException {
    return list(sql, reader, parameters).stream().findFirst();
  }

  /// Runs a query whose result is one number.
  long number(String sql, Object... parameters) throws SQLException {
    return first(sql, row -> row.getLong(1), parameters).orElseThrow();
  }

  /// Visits the rows of a query without having them all in memory.
  <E extends Exception> void visit(String sql, RowVisitor<E> visitor, Object... parameters)
      throws SQLException, E {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      bind(statement, parameters);
      statement.setFetchSize(ROWS_PER_FETCH);
      try (ResultSet rows = statement.executeQuery()) {
        boolean goesOn = true;
        while (goesOn && rows.next()) {
          goesOn = visitor.visit(rows);
        }
      }
    }
  }

  /// Runs a statement that PostgreSQL does not allow in a transaction, instead of any other.
  void executeAlone(String sql) throws SQLException {
    connection.setAutoCommit(true); // The pool sets it back.
    execute(sql);
  }

  /// Lets this transaction wait for a slow stream between its statements.
  void allowPauses() throws SQLException {
    execute("SET LOCAL idle_in_transaction_session_timeout = 0");
  }

  /// Ends the transaction without a commit, which would wait for the disk.
  void rollback() throws SQLException {
    connection.rollback();
  }

  private static void bind(PreparedStatement statement, Object[] parameters) throws SQLException {
    for (int i = 0; i < parameters.length; i++) {
      Object parameter = parameters[i];
      statement.setObject(
          i + 1, parameter instanceof Bytes bytes ? bytes.unsafeArray() : parameter);
    }
  }
}
