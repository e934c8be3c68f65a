package io.binnacle.apis.allocation;

/// Looks up whether an IP address or a node port is already allocated. It allocates nothing: an
/// allocation is written in the same commit as its Service. If another Service got the address or
/// port first, that commit fails and the write is retried. Thread-safe.
@FunctionalInterface
public interface AllocationLookup {

  /// Whether this address or port is allocated. An IPAddress that a user created allocates its
  /// address too.
  boolean isAllocated(Allocation allocation, Freshness freshness);
}
