package io.binnacle.cli.join;

import io.binnacle.cluster.join.ListedServer;
import java.util.ArrayList;
import java.util.List;

/// What an operator or a machine does wrong in a [SimulatedSite].
enum OperatorMistake {
  KILL,
  START,
  RESTART,
  CUT_OFF,
  RECONNECT,
  LOSE_DISK,
  FAIL_TO_MOUNT,
  MOUNT,
  LIST_OF_ONE,
  SHORTER_LIST,
  LOSE_SECRET,
  OTHER_SECRET,
  REMOVE_MEMBER,
  GROW,
  NAMESAKE,
  STRAY,
  SECOND_CLUSTER,
  RESTORE,
  ELECTION,
  WAIT_FOR_MINUTES;

  private static final int MAX_SERVERS = 8;

  void commit(SimulatedSite site, SimulatedSite.Backup backup) throws Exception {
    SimulatedServer server = site.any(site.own());
    site.note(this + " " + server);
    switch (this) {
      case KILL -> server.stop();
      case START -> {
        for (SimulatedServer each : site.own()) {
          if (!each.isRunning()) {
            each.restart();
          }
        }
      }
      case RESTART -> {
        server.stop();
        site.pass(site.random.nextInt(20));
        server.restart();
      }
      case CUT_OFF -> server.isIsolated = true;
      case RECONNECT -> site.servers.forEach(each -> each.isIsolated = false);
      case LOSE_DISK -> {
        server.wipe();
        server.restart();
      }
      case FAIL_TO_MOUNT, MOUNT -> {
        server.stop();
        server.isMounted = this == MOUNT;
        server.restart();
      }
      case LIST_OF_ONE -> restartWith(server, List.of(server.item()));
      case SHORTER_LIST -> {
        ListedServer other = site.any(server.list);
        restartWith(
            server,
            server.list.stream()
                .filter(item -> !item.equals(other) || item.equals(server.item()))
                .toList());
      }
      case LOSE_SECRET -> server.secret = "";
      case OTHER_SECRET -> server.secret = "other";
      case REMOVE_MEMBER ->
          site.any(site.own()).store().ifPresent(store -> store.remove(server.name));
      case GROW, NAMESAKE, STRAY, SECOND_CLUSTER -> {
        if (site.servers.size() < MAX_SERVERS) {
          addServers(site, server);
        }
      }
      case RESTORE -> {
        server.restore(backup);
        server.secret = site.random.nextInt(4) == 0 ? "other" : server.secret;
        server.restart();
      }
      case ELECTION -> elect(site, site.clusters.getFirst());
      case WAIT_FOR_MINUTES -> site.pass(320);
    }
    if (this == RECONNECT || this == OTHER_SECRET) {
      site.rules.noteReconnection();
    }
    if (this != RESTORE) {
      site.rules.noteChange();
    }
  }

  private static void elect(SimulatedSite site, SimulatedRaft raft) throws Exception {
    site.pass(20);
    List<SimulatedServer> fenced =
        site.servers.stream()
            .filter(server -> server.store().filter(SimulatedStore::hasQuorum).isPresent())
            .filter(server -> !server.isReady())
            .toList();
    raft.isElecting = true;
    site.pass(3);
    raft.isElecting = false;
    FormationRules.require(
        fenced.stream().noneMatch(SimulatedServer::isReady), "ready during an election", fenced);
  }

  private static void restartWith(SimulatedServer server, List<ListedServer> list)
      throws Exception {
    server.list = list;
    server.restart();
  }

  /// The servers restart so quickly that the first cluster is still calling them.
  private static void correctLists(SimulatedSite site, List<SimulatedServer> copies)
      throws Exception {
    site.pass(10);
    boolean haveJoined =
        copies.stream()
            .anyMatch(
                copy ->
                    site.own().stream()
                        .anyMatch(
                            own ->
                                own.disk().replica.isPresent()
                                    && copy.raft()
                                        .equals(
                                            own.disk().replica.map(SimulatedRaft.Replica::raft))));
    for (SimulatedServer copy : copies) {
      restartWith(copy, SimulatedSite.listOf(copies));
    }
    site.pass(45);
    FormationRules.require(
        haveJoined || copies.stream().allMatch(SimulatedServer::isReady),
        "useless correction",
        copies);
  }

  private void addServers(SimulatedSite site, SimulatedServer model) throws Exception {
    List<SimulatedServer> first = site.servers.subList(0, 3).stream().toList();
    if (this == SECOND_CLUSTER) {
      List<SimulatedServer> copies =
          first.stream().map(each -> site.newServer(each.name, /* isForeign= */ true)).toList();
      boolean formsFirst = site.random.nextBoolean();
      if (formsFirst) {
        for (SimulatedServer copy : copies) {
          restartWith(copy, SimulatedSite.listOf(copies));
        }
        site.pass(10);
      }
      // One address is left over from the template.
      List<SimulatedServer> mixed = List.of(copies.get(0), first.get(1), copies.get(2));
      restartWith(copies.get(0), SimulatedSite.listOf(mixed));
      restartWith(copies.get(2), SimulatedSite.listOf(mixed));
      if (site.random.nextBoolean()) {
        correctLists(site, copies);
      }
      return;
    }
    SimulatedServer added =
        site.newServer(this == NAMESAKE ? model.name : "s" + site.servers.size(), this == STRAY);
    List<SimulatedServer> listed = new ArrayList<>(List.of(added));
    for (SimulatedServer other : this == STRAY ? List.of(model) : site.own()) {
      if (listed.stream().noneMatch(each -> each.name.equals(other.name))) {
        listed.add(other);
      }
    }
    restartWith(added, SimulatedSite.listOf(listed));
  }
}
