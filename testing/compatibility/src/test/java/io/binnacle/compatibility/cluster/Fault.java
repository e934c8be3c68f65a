package io.binnacle.compatibility.cluster;

/// A way to harm a server.
enum Fault {
  KILL,
  KILL_ALL,
  PAUSE,
  PAUSE_TWO,
  ISOLATE,
  CUT_ONE_WAY,
  CUT_PAIR,
  /// Few writes a second reach its disk.
  SLOW_DISK,
  /// Its disk has no space left.
  FULL_DISK,
  /// Its wall clock shows another time.
  CLOCK,
  /// It is killed, and its log ends in half an entry.
  TEAR_LOG,
  /// It is killed, and a bit of the last entry in its log turns.
  FLIP_ENTRY,
  /// It is killed, and one file of its store is damaged.
  DAMAGE_KILLED,
  /// One file of its store is damaged while it runs, and it is made to scrub.
  DAMAGE_RUNNING,
  /// No packet passes between it and the database.
  UNPLUG,
  /// It is unplugged and killed, so that the database is not told.
  POWER_LOSS,
  /// The database crashes or loses its leader.
  DATABASE;

  /// Whether the machine lets us.
  boolean possible(Cluster cluster, Server victim) {
    boolean several = cluster.network().isPresent();
    boolean isExternal = cluster.database().isPresent();
    return switch (this) {
      case KILL, PAUSE -> true;
      case KILL_ALL, PAUSE_TWO -> several;
      case CLOCK -> victim.clock().isPresent();
      case UNPLUG, POWER_LOSS, DATABASE -> isExternal;
      case TEAR_LOG -> !isExternal;
      case ISOLATE, CUT_ONE_WAY, CUT_PAIR, FLIP_ENTRY, DAMAGE_KILLED, DAMAGE_RUNNING ->
          several && !isExternal;
      case SLOW_DISK -> !isExternal && victim.disk().filter(ServerDisk::canBeSlow).isPresent();
      case FULL_DISK -> !isExternal && several && victim.disk().isPresent();
    };
  }
}
