package io.binnacle.cli.join;

import io.binnacle.cluster.doctor.Finding;
import io.binnacle.cluster.join.ListedServer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Repairs a [SimulatedSite] by doing what `doctor` and the logs say, the most urgent first. It
/// knows which machines are meant for the cluster, and what is on their disks.
final class SimulatedOperator {
  private static final int MAX_STEPS = 40;
  private static final Pattern SERVER = Pattern.compile("=(host\\d+):");

  private final SimulatedSite site;

  /// @param text a finding with its remedy, or what the server waits for
  private record Advice(SimulatedServer server, String text) {}

  private interface Action {
    void run(SimulatedServer server, Matcher advice) throws Exception;
  }

  private final Map<Pattern, Action> actions = new LinkedHashMap<>();

  SimulatedOperator(SimulatedSite site) {
    this.site = site;
    on(
        "no secret|shares no cluster secret",
        (_, _) -> site.own().forEach(each -> each.secret = "shared"));
    on("keep the cluster on (.*): stop (.*); mount their", (_, advice) -> resolveSplit(advice));
    on(
        "^the cluster to admit it .*stop this server, or give it another name",
        (server, _) -> retire(server));
    on("had its data on a volume that is not mounted", (server, _) -> mount(server, true));
    on(
        "--servers lacks|--servers has|does not lead to that member|has other settings|to --servers|correct --servers",
        (_, _) -> correctLists());
    on("start (.*) on the data directories that they last used", this::restoreDirectories);
    on("member remove (\\w+)", (_, advice) -> removeMember(advice.group(1)));
    on("binnacle recover", (server, _) -> recover(server));
    on("for all servers to be new|stop it if it does not belong here", (_, _) -> correctLists());
  }

  private void on(String advice, Action action) {
    actions.put(Pattern.compile(advice), action);
  }

  /// Brings back the network, the volumes and the servers, and then follows the advice.
  void repair() throws Exception {
    site.note("repair");
    for (SimulatedServer server : site.own()) {
      server.isIsolated = false;
      if (!server.isMounted || !server.isRunning()) {
        mount(server, true);
      }
    }
    for (int step = 0; step < MAX_STEPS; step++) {
      site.rules.noteChange();
      site.rules.noteReconnection();
      site.pass(20);
      if (!restartRejected() && !followAdvice()) {
        return;
      }
    }
    FormationRules.require(false, "no repair", advice());
  }

  private List<Advice> advice() throws InterruptedException {
    List<Advice> all = new ArrayList<>();
    for (SimulatedServer server : site.own()) {
      server.waitsFor().ifPresent(reason -> all.add(new Advice(server, reason)));
      for (Finding finding : server.doctor()) {
        // It stays for a day, and asks for nothing once the volumes are mounted.
        if (!finding.check().equals("replacement")) {
          all.add(new Advice(server, finding.message() + ". " + finding.remedy()));
        }
      }
    }
    return all;
  }

  /// Takes the first advice that changes something.
  private boolean followAdvice() throws Exception {
    List<Advice> all = advice();
    for (Map.Entry<Pattern, Action> action : actions.entrySet()) {
      for (Advice advice : all) {
        Matcher matcher = action.getKey().matcher(advice.text());
        if (matcher.find()) {
          String before = state();
          action.getValue().run(advice.server(), matcher);
          if (!state().equals(before)) {
            site.note("follows " + advice);
            return true;
          }
        }
      }
    }
    FormationRules.require(all.isEmpty(), "useless advice", all);
    return false;
  }

  /// Returns what an action can change.
  private String state() {
    return site.servers.stream()
            .map(
                each ->
                    List.of(
                        each.list,
                        each.secret,
                        each.isRetired,
                        System.identityHashCode(each.disk())))
            .toList()
        + " "
        + site.clusters.stream().map(raft -> raft.voters).toList();
  }

  /// Does what a removed member prints when it exits.
  private boolean restartRejected() throws Exception {
    for (SimulatedServer server : site.own()) {
      if (!server.isRunning()) {
        SimulatedRaft raft = server.disk().replica.orElseThrow().raft();
        site.note(server + " was removed");
        boolean hidesMember = server.isMounted && isVoterOf(server.root, raft);
        if (hidesMember && site.servers.stream().noneMatch(other -> hasQuorumIn(other, raft))) {
          mount(server, false);
        } else {
          server.wipe();
          server.restart();
        }
        return true;
      }
    }
    return false;
  }

  private static boolean isVoterOf(SimulatedServer.Disk disk, SimulatedRaft raft) {
    return disk.replica.filter(store -> store.raft().equals(raft) && store.isVoter()).isPresent();
  }

  private static boolean hasQuorumIn(SimulatedServer server, SimulatedRaft raft) {
    return server
        .store()
        .filter(store -> store.raft().equals(raft) && store.hasQuorum())
        .isPresent();
  }

  private static void mount(SimulatedServer server, boolean isMounted) throws Exception {
    server.stop();
    server.isMounted = isMounted;
    server.restart();
  }

  private List<SimulatedServer> serversIn(String text) {
    Set<String> hosts =
        SERVER.matcher(text).results().map(host -> host.group(1)).collect(Collectors.toSet());
    return site.servers.stream().filter(server -> hosts.contains(server.host)).toList();
  }

  private void resolveSplit(Matcher advice) throws Exception {
    if (serversIn(advice.group()).stream().anyMatch(server -> server.isForeign)) {
      separateForeigners();
      return;
    }
    List<SimulatedServer> discarded = serversIn(advice.group(2));
    discarded.forEach(SimulatedServer::wipe);
    for (SimulatedServer server : discarded) {
      server.restart();
    }
  }

  private void separateForeigners() {
    for (SimulatedServer server : site.servers) {
      if (server.isForeign) {
        server.secret = "foreign";
        // A stray that has listed the only voter looks like growth.
        if (server.raft().isPresent()
            && site.own().stream().anyMatch(own -> own.raft().equals(server.raft()))) {
          server.store().ifPresent(store -> store.remove(server.name));
          retire(server);
        }
      }
    }
  }

  private static void retire(SimulatedServer server) {
    server.stop();
    server.isRetired = true;
  }

  /// Lists one machine of each name: a member if there is one.
  private void correctLists() throws Exception {
    separateForeigners();
    Map<String, SimulatedServer> byName = new TreeMap<>();
    for (SimulatedServer server : site.own()) {
      byName.merge(server.name, server, (one, other) -> age(other) < age(one) ? other : one);
    }
    List<ListedServer> list = SimulatedSite.listOf(byName.values());
    for (SimulatedServer server : site.own()) {
      if (!byName.containsValue(server)) {
        retire(server);
      } else if (!server.list.equals(list)) {
        server.list = list;
        server.restart();
      }
    }
  }

  private int age(SimulatedServer server) {
    return server
        .store()
        .filter(store -> store.replica().isVoter())
        .map(store -> site.clusters.indexOf(store.raft()))
        .orElse(Integer.MAX_VALUE);
  }

  private void restoreDirectories(SimulatedServer asked, Matcher advice) throws Exception {
    SimulatedRaft raft = asked.raft().orElseThrow();
    for (SimulatedServer server : site.own()) {
      boolean isNamed = List.of(advice.group(1).split(" and ", -1)).contains(server.name);
      if (isNamed && isVoterOf(server.isMounted ? server.root : server.volume, raft)) {
        mount(server, !server.isMounted);
      }
    }
  }

  private void removeMember(String name) {
    for (SimulatedServer server : site.own()) {
      server
          .store()
          .filter(
              store ->
                  store.raft().idOf(name).flatMap(id -> site.running(store.raft(), id)).isEmpty())
          .ifPresent(store -> store.remove(name));
    }
  }

  /// Follows the runbook.
  private void recover(SimulatedServer asked) throws Exception {
    SimulatedRaft raft = asked.raft().orElseThrow();
    List<SimulatedServer> members =
        site.own().stream().filter(server -> server.raft().equals(asked.raft())).toList();
    SimulatedServer newest =
        Collections.max(
            members,
            Comparator.comparingLong(server -> server.disk().replica.orElseThrow().applied));
    SimulatedSite.Backup state = newest.backUp();
    members.forEach(SimulatedServer::wipe);
    raft.isSuperseded = true;
    newest.restore(state);
    for (SimulatedServer server : members) {
      server.restart();
    }
  }
}
