package io.binnacle.cli.command.data;

import io.binnacle.apimachinery.hash.Sha256;
import io.binnacle.cli.command.Arguments;
import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.command.Parameter;
import io.binnacle.cli.datadirectory.StoppedStore;
import io.binnacle.cli.error.CommandErrors;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.process.ExitStatus;
import io.binnacle.server.lifecycle.StartException;
import io.binnacle.server.storage.OfflineStore;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.LastGoodState;
import io.binnacle.spi.storage.Salvage;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Makes a new cluster of one member of a cluster that has lost its quorum for good, or returns a
/// damaged store to its last good state.
///
/// Without `--confirm` it only reports. The code that confirms fits one store and its losses, so
/// the same command line does nothing on another server, after further damage, or a second time.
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
              "Perform the recovery. To get the code, run the command without this flag."),
          Parameter.repeatable(
              ASSUME_STOPPED,
              "NAME",
              "Treat this member as stopped even though its address accepts connections."),
          RevisionBump.PARAMETER);

  private RecoverCommand() {}

  public static int run(CommandCall call) throws SpiException {
    Arguments arguments = call.arguments();
    RevisionBump revisionBump = RevisionBump.afterLostWrites(call);
    try (PluginRegistry plugins = call.loadPlugins();
        StoppedStore store = StoppedStore.open(call.configuration(), plugins)) {
      LastGoodState found = inspect(store);
      String code = code(found, store.data());
      RecoverCommandOutput text = new RecoverCommandOutput(found, call.out());
      if (arguments.isGiven(CONFIRM)) {
        requireCode(code, arguments.get(CONFIRM));
        requireOthersStopped(found.state(), arguments.list(ASSUME_STOPPED));
        long bump = revisionBump.amountFor(found.state().revision());
        text.printResult(store.recover(found, bump, call.clock().instant()), bump);
      } else {
        text.printPlan(
            "binnacle recover --data-dir %s %s %s".formatted(store.data(), CONFIRM, code));
      }
    }
    return ExitStatus.CLEAN;
  }

  /// @throws SpiException also if there is nothing to recover from
  private static LastGoodState inspect(StoppedStore store) throws SpiException {
    Optional<LastGoodState> found = store.inspect();
    boolean mayLackWrites =
        found
            .filter(last -> last.state().replica().isPresent() || !last.losses().isEmpty())
            .isPresent();
    // Damage can keep a server from starting even if it loses no write.
    if (!mayLackWrites && !store.isDamaged()) {
      throw SpiException.misconfigured(
          store.data()
              + ": its store has no other members and no damaged files, so it needs no recovery;"
              + " start the server");
    }
    return found.orElseThrow(
        () ->
            new StartException(
                ErrorKind.CORRUPT,
                "%s: the store %s cannot recover damaged files; run \"binnacle verify\" for the remedy"
                    .formatted(store.data(), store.store().name())));
  }

  private static String code(LastGoodState found, Path data) {
    Salvage state = found.state();
    List<String> facts = new ArrayList<>();
    facts.add(
        state
            .replica()
            .map(member -> member.cluster() + "\n" + member.id())
            .orElseGet(() -> HexFormat.of().formatHex(state.digest().unsafeArray())));
    // The code must not depend on how the data directory is spelled.
    String directory = OfflineStore.directory(data).toString();
    found.losses().forEach(loss -> facts.add(loss.replace(directory, "")));
    byte[] hash = Sha256.of(String.join("\n", facts).getBytes(StandardCharsets.UTF_8));
    return state.replica().map(Salvage.Replica::name).orElse(Long.toString(state.revision()))
        + "-"
        + HexFormat.of().formatHex(hash, 0, CODE_BYTES);
  }

  private static void requireCode(String code, String given) throws SpiException {
    if (!given.equals(code)) {
      throw SpiException.misconfigured(
          CONFIRM
              + ": \""
              + given
              + "\" is not the confirmation code for this member and its data; run the command"
              + " without "
              + CONFIRM
              + " to get the code");
    }
  }

  /// A member that runs may have a quorum, or newer data, and the new cluster would stop it.
  private static void requireOthersStopped(Salvage state, List<String> assumedStopped)
      throws StartException {
    Map<String, String> others = state.replica().map(Salvage.Replica::others).orElse(Map.of());
    for (Map.Entry<String, String> other : others.entrySet()) {
      if (!assumedStopped.contains(other.getKey()) && acceptsConnections(other.getValue())) {
        throw CommandErrors.failure(
            ("the member %s appears to be running: %s accepts connections. Stop it first, unless it"
                    + " has a quorum and needs no recovery. If another program listens there, add %s"
                    + " %s")
                .formatted(other.getKey(), other.getValue(), ASSUME_STOPPED, other.getKey()));
      }
    }
  }

  /// @param address `host:port`, with an address of IPv6 in brackets; empty for none
  private static boolean acceptsConnections(String address) {
    int colon = address.lastIndexOf(':');
    if (colon < 0) {
      return false;
    }
    int port = Integer.parseInt(address.substring(colon + 1));
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(address.substring(0, colon), port), CONNECT_MILLIS);
      return true;
    } catch (IOException unreachable) {
      return false;
    }
  }
}
