package io.binnacle.cli.command.cluster;

import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.client.ApiResponse;
import io.binnacle.cli.client.ClientException;
import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.command.Parameter;
import io.binnacle.cli.command.TextTable;
import io.binnacle.cluster.maintenance.MemberList;
import io.binnacle.process.ExitStatus;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;

/// Commands that show and change the members of a replicated store.
public final class MemberCommands {
  public static final Parameter NAME = Parameter.positional("NAME", "Name of the member.");

  private MemberCommands() {}

  public static int list(CommandCall call) throws SpiException {
    boolean isJson = FormatFlag.isJson(call.arguments());
    try (ApiClient client = call.client()) {
      ObjectValue members = client.get(MemberList.PATH).object();
      if (isJson) {
        FormatFlag.printJson(members, call.out());
      } else {
        print(ApiResponse.bind(members, MemberList.class), call.out());
      }
      return ExitStatus.CLEAN;
    }
  }

  /// Prints one line per member: name, role, address, applied index, lag, version. For a member
  /// that cannot be reached, index and lag are `-` and `unreachable`. An unknown version is `-`.
  static void print(MemberList members, PrintStream out) {
    TextTable table = new TextTable();
    List<MemberList.Item> rows = new ArrayList<>(members.members());
    rows.addAll(members.joining());
    for (MemberList.Item member : rows) {
      boolean isReachable = member.reachable();
      table.add(
          member.name(),
          member.role(),
          member.address(),
          isReachable ? Long.toString(member.appliedIndex()) : "-",
          isReachable ? Long.toString(member.lag()) : "unreachable",
          member.version().orElse("-"));
    }
    table.print(out);
  }

  public static int promote(CommandCall call) throws SpiException {
    return change(call, (client, path) -> client.post(path + "/promote"), "is a voter");
  }

  public static int remove(CommandCall call) throws SpiException {
    return change(call, ApiClient::delete, "is removed");
  }

  public static int moveLeader(CommandCall call) throws SpiException {
    return change(call, (client, path) -> client.post(path + "/lead"), "is the leader");
  }

  @FunctionalInterface
  private interface Request {
    ApiResponse send(ApiClient client, String path) throws ClientException;
  }

  private static int change(CommandCall call, Request request, String newState)
      throws SpiException {
    String name = call.arguments().get(NAME.name());
    String segment = ApiClient.escaped(name);
    try (ApiClient client = call.client()) {
      request
          .send(client, MemberList.PATH + "/" + segment)
          .object(); // Throws if the request failed.
      call.print(name + " " + newState);
      return ExitStatus.CLEAN;
    }
  }
}
