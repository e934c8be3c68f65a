package io.binnacle.distribution.server;

import java.nio.file.Path;
import java.util.List;

/// A way in which nodes serve a test.
///
/// @param store the store's name
/// @param nodes how many nodes there are
public record Arrangement(String store, int nodes, Door door) {
  static final String REPLICATED = "raft-mapdb";

  /// Which of several nodes a client's connections come to.
  public enum Door {
    /// The only one.
    ONLY,
    /// The same one always, which does not lead at the start.
    FOLLOWER,
    /// The next one each time.
    EACH_IN_TURN
  }

  /// A node alone.
  public static Arrangement alone(String store) {
    return new Arrangement(store, 1, Door.ONLY);
  }

  /// A follower of three.
  public static Arrangement follower() {
    return new Arrangement(REPLICATED, 3, Door.FOLLOWER);
  }

  /// Each store alone, a follower of three nodes, and each of three nodes in turn.
  static List<Arrangement> all() {
    return List.of(
        alone("memory"),
        alone("h2"),
        alone(REPLICATED),
        alone("postgres"),
        alone("etcd"),
        follower(),
        new Arrangement(REPLICATED, 3, Door.EACH_IN_TURN));
  }

  /// Starts what serves, and waits until it is ready. Data that lie below the directory are used
  /// again.
  ///
  /// @param more arguments of every node
  public Served start(Path directory, String... more) throws Exception {
    return nodes == 1
        ? JarServer.ready(directory, store, more)
        : JarCluster.ready(directory, nodes, door, more);
  }

  /// Whether the store needs a database outside the server.
  boolean isExternal() {
    return ExternalStores.NAMES.contains(store);
  }

  /// Whether the data outlives the process.
  public boolean isDurable() {
    return !store.equals("memory");
  }

  /// A name for files and reports.
  public String label() {
    return nodes == 1
        ? store
        : store + "-" + (door == Door.FOLLOWER ? "follower" : "each") + "-of-" + nodes;
  }

  @Override
  public String toString() {
    return label();
  }
}
