package io.binnacle.cli.command.data;

import io.binnacle.apimachinery.hash.Sha256;
import io.binnacle.cli.command.Arguments;
import io.binnacle.cli.command.Parameter;
import io.binnacle.cli.command.TextTable;
import io.binnacle.cli.datadirectory.StoppedStore;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.process.CommandEnvironment;
import io.binnacle.process.ExitStatus;
import io.binnacle.server.lifecycle.StartException;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.server.PluginFolder;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Salvage;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// Makes a new cluster of one member of a cluster that has lost its quorum for good.
///
/// Without `--confirm` it only reports. The code that confirms fits one member of one cluster, so
/// the same command line does nothing on another server, or a second time.
public final class RecoverCommand {
  private static final String CONFIRM = "--confirm";
  private static final String ASSUME_STOPPED = "--assume-stopped";
  private static final int CODE_BYTES = 4;
  private static final int CONNECT_MILLIS = 2000;

  public static final List<Parameter> PARAMETERS =
      List.of(
          Parameter.flag(
              CONFIRM,
              "CODE",
              "Perform the recovery. To get the code, run the command without this flag.",
              Parameter.NO_DEFAULT),
          Parameter.repeatable(
              ASSUME_STOPPED,
              "NAME",
              "Treat this member as stopped even though its address accepts connections."),
          RestoreCommand.BUMP_PARAMETER);

  private RecoverCommand() {}

  public static int run(
      Configuration configuration, Arguments arguments, CommandEnvironment environment)
      throws SpiException {
    long bump = RestoreCommand.bumpAfterLostWrites(arguments);
    try (PluginRegistry plugins = PluginFolder.load(configuration, environment);
        StoppedStore store = StoppedStore.open(configuration, plugins)) {
      if (arguments.explicitFlags().contains(CONFIRM)) {
        recover(store, arguments, bump, environment.out());
      } else {
        report(store, environment.out());
      }
    }
    return ExitStatus.CLEAN;
  }

  private static void report(StoppedStore store, PrintStream out) throws SpiException {
    Salvage state = store.inspect().orElseThrow(() -> alone(store.data()));
    Salvage.Replica member = member(store.data(), state);
    describe(state, member, out);
    out.print(
        """

        Nothing was changed. A recovery makes this member the only one of a new cluster:
        - Writes that were acknowledged after its last log entry are LOST.
        - Writes in its log that were never acknowledged take effect.
        - The other members cannot reuse their data; they must rejoin the cluster.
        If a majority of the members can still be started, start them instead. If their addresses
        have changed, start them with --peer-addresses.

        Run this on every remaining member. Choose the one with the highest term; if terms are
        equal, the highest index. Stop all other members, then run this on the chosen one:

            binnacle recover --data-dir %s %s %s
        """
            .formatted(store.data(), CONFIRM, code(member)));
  }

  private static void describe(Salvage state, Salvage.Replica member, PrintStream out) {
    TextTable table = new TextTable();
    table.add(
        "member:",
        member.name()
            + (member.removed() ? " (REMOVED from its cluster, which continued without it)" : ""));
    table.add(
        "others:",
        member.others().entrySet().stream()
            .map(other -> other.getKey() + " at " + other.getValue())
            .collect(Collectors.joining(", ")));
    table.add("log:", "term " + member.term() + ", index " + member.index());
    table.add("state:", "revision " + state.revision() + ", " + state.keys() + " keys");
    table.print(out);
  }

  private static void recover(StoppedStore store, Arguments arguments, long bump, PrintStream out)
      throws SpiException {
    StoppedStore.Replaced replaced =
        store.replace(
            store.store(),
            bump,
            state -> {
              Salvage.Replica member = member(store.data(), state);
              requireCode(member, arguments.get(CONFIRM));
              requireOthersStopped(member, arguments.list(ASSUME_STOPPED));
            });
    Salvage state = replaced.state();
    Salvage.Replica member = member(store.data(), state);
    describe(state, member, out);
    out.print(
        """

        RECOVERED: %s is the only member of a new cluster. Writes after revision %s are lost.
        The revision is now %s, so that all clients list again.
        1. Start this server as before, at the same address.
        2. Empty the data directories of the others (%s), and let them join with new tokens.
        3. When everything works, delete the old store: %s
        """
            .formatted(
                member.name(),
                state.revision(),
                state.revision() + bump,
                String.join(", ", member.others().keySet()),
                replaced.previous()));
  }

  private static Salvage.Replica member(Path data, Salvage state) throws SpiException {
    return state.replica().orElseThrow(() -> alone(data));
  }

  private static SpiException alone(Path data) {
    return SpiException.misconfigured(
        data + ": its store has no other members, so it has lost no quorum; start the server");
  }

  private static String code(Salvage.Replica member) {
    byte[] identity = (member.cluster() + "\n" + member.id()).getBytes(StandardCharsets.UTF_8);
    return member.name() + "-" + HexFormat.of().formatHex(Sha256.of(identity), 0, CODE_BYTES);
  }

  private static void requireCode(Salvage.Replica member, String given) throws SpiException {
    if (!given.equals(code(member))) {
      throw SpiException.misconfigured(
          CONFIRM
              + ": \""
              + given
              + "\" is not the confirmation code for this member and cluster; run the command"
              + " without "
              + CONFIRM
              + " to get the code");
    }
  }

  /// A member that runs may have a quorum, or newer data, and the new cluster would stop it.
  private static void requireOthersStopped(Salvage.Replica member, List<String> assumedStopped)
      throws StartException {
    for (Map.Entry<String, String> other : member.others().entrySet()) {
      if (!assumedStopped.contains(other.getKey()) && acceptsConnections(other.getValue())) {
        throw new StartException(
            ErrorKind.UNAVAILABLE,
            ("the member %s appears to be running: %s accepts connections. Stop it first, unless it"
                    + " has a quorum and needs no recovery. If another program listens there, add %s"
                    + " %s")
                .formatted(other.getKey(), other.getValue(), ASSUME_STOPPED, other.getKey()));
      }
    }
  }

  private static boolean acceptsConnections(String address) {
    Optional<InetSocketAddress> target = socketAddress(address);
    if (target.isEmpty()) {
      return false;
    }
    try (Socket socket = new Socket()) {
      socket.connect(target.get(), CONNECT_MILLIS);
      return true;
    } catch (IOException unreachable) {
      return false;
    }
  }

  /// @param address `host:port`, with an address of IPv6 in brackets; empty for none
  private static Optional<InetSocketAddress> socketAddress(String address) {
    int colon = address.lastIndexOf(':');
    return colon < 0
        ? Optional.empty()
        : Optional.of(
            new InetSocketAddress(
                address.substring(0, colon), Integer.parseInt(address.substring(colon + 1))));
  }
}
