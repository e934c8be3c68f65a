package io.binnacle.spi.storage;

import io.binnacle.spi.value.Bytes;

/// A hash of the whole store.
///
/// @param revision the revision of the hashed entries
/// @param compactedRevision the compacted revision at that time
/// @param digest SHA-256 over the live entries in order of keys. Each entry contributes its key and
///   its value, both after their length in 4 bytes, and then its create revision, mod revision and
///   version in 8 bytes each. Numbers are big-endian
public record StoreHash(long revision, long compactedRevision, Bytes digest) {}
