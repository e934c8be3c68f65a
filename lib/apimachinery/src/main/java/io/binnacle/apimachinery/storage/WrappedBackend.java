package io.binnacle.apimachinery.storage;

import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.Store;

/// A storage backend whose store is wrapped, for example to encrypt or to limit what is written.
/// All other calls go to the backend.
///
/// @param store takes the place of the backend's store
public record WrappedBackend(StorageBackend backend, Store store) implements DelegatingBackend {}
