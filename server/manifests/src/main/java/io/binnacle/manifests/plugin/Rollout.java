package io.binnacle.manifests.plugin;

import io.binnacle.cluster.release.PluginBuild;
import io.binnacle.cluster.release.ServerVersions;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// What the plugins of all servers allow one server to do with a plugin's objects. Pure.
///
/// @param own this server's jar
/// @param servers all that count, including this one
record Rollout(String plugin, PluginBuild own, List<ServerVersions.Server> servers) {

  /// Returns why this server must write nothing; empty if it may at least create what is missing.
  Optional<Hold> hold(PluginRecord record) {
    if (record.uninstalled()) {
      return Optional.of(
          new Hold(
              "it is uninstalled",
              "remove its jar from every server, or run `binnacle plugins reinstall "
                  + plugin
                  + "`"));
    }
    if (record.version().isEmpty() && !record.objects().isEmpty()) {
      // A reinstallation. A server with the higher version would undo the downgrade that it asks
      // for.
      return holdOfChange(/* isSameVersion= */ false);
    }
    if (record.version().isEmpty()) {
      // Of several versions the highest goes first, because a lower one could not follow it.
      List<String> ahead =
          names(
              server ->
                  (server.isRunning() && server.version().isEmpty())
                      || buildOf(server).filter(build -> build.follows(own.version())).isPresent());
      return ahead.isEmpty() ? Optional.empty() : Optional.of(waitingFor(ahead));
    }
    if (record.version().equals(own.version())) {
      return Optional.empty();
    }
    if (!own.follows(record.version())) {
      return Optional.of(
          new Hold(
              "the cluster has those of version %s, and version %s is not higher"
                  .formatted(record.version(), own.version()),
              "install version %s on every server, or downgrade the objects with `binnacle plugins reinstall %s`"
                  .formatted(record.version(), plugin)));
    }
    return holdOfChange(/* isSameVersion= */ false);
  }

  /// Returns why this server must not change or delete an existing object.
  ///
  /// @param isSameVersion whether this version has written it, perhaps from another build. Servers
  ///   with different builds would then undo each other's changes
  Optional<Hold> holdOfChange(boolean isSameVersion) {
    List<String> others =
        names(
            server ->
                buildOf(server)
                    .filter(
                        build ->
                            isSameVersion
                                ? build.equals(own)
                                : build.version().equals(own.version()))
                    .isEmpty());
    return others.isEmpty() ? Optional.empty() : Optional.of(waitingFor(others));
  }

  private Hold waitingFor(List<String> others) {
    return new Hold(
        "not all servers have the same jar of version %s yet: %s"
            .formatted(own.version(), String.join(", ", others)),
        "install the same jar on every server, and restart them one at a time");
  }

  private Optional<PluginBuild> buildOf(ServerVersions.Server server) {
    return Optional.ofNullable(server.plugins().get(plugin));
  }

  private List<String> names(Predicate<ServerVersions.Server> which) {
    return servers.stream().filter(which).map(ServerVersions.Server::name).toList();
  }
}
