package io.binnacle.cli.command.credentials;

import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.client.ClientException;
import io.binnacle.cli.client.ServerContexts;
import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.command.OutputFile;
import io.binnacle.cli.command.Parameter;
import io.binnacle.cli.command.TextTable;
import io.binnacle.cli.error.CommandErrors;
import io.binnacle.cluster.maintenance.MemberList;
import io.binnacle.files.DurableFile;
import io.binnacle.files.ReadAccess;
import io.binnacle.process.ExitStatus;
import io.binnacle.server.lifecycle.StartException;
import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Consumer;

/// Adds a context for each server of a cluster to a kubeconfig.
///
/// Members know each other's hosts, but not the ports of their APIs. The endpoints of the Service
/// `kubernetes` have these ports, but neither the servers' names nor the hosts that their
/// certificates name. So each member's host is asked at each port which server it is.
public final class AddNodesCommand {
  public static final Parameter FILE = Parameter.positional("FILE", "Kubeconfig file to edit.");

  private static final String ENDPOINTS = "/api/v1/namespaces/default/endpoints/kubernetes";

  private AddNodesCommand() {}

  public static int run(CommandCall call) throws SpiException {
    Path file = call.arguments().path(FILE.name());
    // A missing file is reported when it is read.
    Path target = Files.exists(file) ? editable(file) : file;
    ServerContexts contexts = ServerContexts.of(file);
    ServerContexts.Result result;
    List<String> missing = new ArrayList<>();
    try (ApiClient client = call.client()) {
      result = contexts.add(findServers(client, missing::add));
    }
    if (result.contexts().isEmpty()) {
      throw CommandErrors.failure(file + ": not changed, because no server responded");
    }
    try {
      DurableFile.write(target, ReadAccess.OWNER, result.text());
    } catch (IOException e) {
      throw notWritable(file, e);
    }
    TextTable table = new TextTable();
    result.contexts().forEach(context -> table.add(context.getKey(), context.getValue()));
    table.print(call.out());
    if (!missing.isEmpty()) {
      throw CommandErrors.failure(
          String.join("; ", missing) + "; run this command again when all servers are available");
    }
    return ExitStatus.CLEAN;
  }

  private static Path editable(Path file) throws StartException {
    try {
      return OutputFile.editable(file);
    } catch (IOException e) {
      throw notWritable(file, e);
    }
  }

  private static StartException notWritable(Path file, IOException cause) {
    return CommandErrors.badFile(file + ": cannot be written", cause);
  }

  /// Returns the URL of each server that answers, by its name.
  ///
  /// @param missing receives a message for each other server
  private static SequencedMap<String, String> findServers(
      ApiClient client, Consumer<String> missing) throws ClientException {
    List<MemberList.Item> members = client.get(MemberList.PATH).as(MemberList.class).members();
    List<Long> ports =
        client.get(ENDPOINTS).object().objects("subsets").stream()
            .flatMap(subset -> subset.objects("ports").stream())
            .flatMap(port -> port.integer("port").stream())
            .distinct()
            .toList();
    SequencedMap<String, String> servers = new LinkedHashMap<>();
    for (MemberList.Item member : members) {
      String name = member.name();
      String host = member.address().replaceFirst(":\\d+$", "");
      boolean isReachable = member.reachable();
      Optional<String> url =
          ports.stream()
              .map(port -> "https://" + host + ":" + port)
              .filter(candidate -> isReachable && !servers.containsValue(candidate))
              .filter(candidate -> isServer(client, candidate, name))
              .findFirst();
      if (url.isPresent()) {
        servers.put(name, url.get());
      } else {
        missing.accept("server \"%s\" is not responding at %s".formatted(name, host));
      }
    }
    return servers;
  }

  private static boolean isServer(ApiClient client, String url, String name) {
    try (ApiClient server = client.at(url)) {
      return server.get(MemberList.PATH).as(MemberList.class).self().equals(name);
    } catch (ClientException portOfAnotherHost) {
      return false;
    }
  }
}
