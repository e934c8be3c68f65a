package io.binnacle.tck.storage;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.StorageBackend;

/// Opens, crashes and reopens the store under test. A new fixture is made for each test.
public interface StorageFixture extends AutoCloseable {

  /// Returns a started, empty store.
  StorageBackend open() throws SpiException;

  /// Ends the opened store abruptly, as a loss of power would. Called only when the store is
  /// [io.binnacle.spi.storage.Capability#DURABLE].
  void crash();

  /// Returns a started store with the data that the crashed one left.
  StorageBackend reopen() throws SpiException;

  /// Returns another empty store that is not started, to restore a snapshot into. The fixture
  /// closes it.
  StorageBackend blank() throws SpiException;

  /// Closes the open stores and deletes their data.
  @Override
  void close();
}
