package io.binnacle.cluster.maintenance;

/// Identifies this server.
///
/// @param name the name of this server in its store; the host name for a store of one server
/// @param version the version of Binnacle
/// @param store the name of the storage backend, e.g. `raft-mapdb`
public record ServerIdentity(String name, String version, String store) {}
