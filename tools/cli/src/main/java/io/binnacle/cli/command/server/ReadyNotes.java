package io.binnacle.cli.command.server;

import static io.binnacle.server.options.ControllerOptions.HOLLOW_NODES;

import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.command.TargetServer;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.process.ShellWords;
import io.binnacle.server.options.ControllerOptions;
import io.binnacle.server.options.ServerOptions;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tells the user of a single server how to connect and what is disabled. The notes go to standard
/// error, since scripts read the ready line from standard output.
final class ReadyNotes {
  private static final Logger LOG = LoggerFactory.getLogger(ReadyNotes.class);

  private ReadyNotes() {}

  /// Prints nothing at the log levels `warn` and `error`.
  static void print(CommandCall call, ServerOptions options) {
    if (!LOG.isInfoEnabled()) {
      return;
    }
    Path kubeconfig = options.dataDirectory().resolve(TargetServer.ADMIN_KUBECONFIG);
    List<String> lines = new ArrayList<>();
    lines.add(
        "export KUBECONFIG=" + ShellWords.quotedIfNeeded(kubeconfig.toAbsolutePath().normalize()));
    disabled(call.configuration(), options.controllers()).ifPresent(lines::add);
    if (call.configuration().text(Setting.LOGGING_FORMAT).equalsIgnoreCase("json")) {
      lines.forEach(LOG::info);
    } else {
      call.environment().err().println(String.join(System.lineSeparator(), lines));
    }
  }

  private static Optional<String> disabled(
      Configuration configuration, ControllerOptions controllers) {
    List<String> running = controllers.enabled().stream().map(ExtensionChoice::name).toList();
    Map<String, String> flags = new LinkedHashMap<>();
    if (running.stream()
        .allMatch(name -> name.equals(ControllerOptions.SCHEDULER) || name.equals(HOLLOW_NODES))) {
      flags.put("controllers", "--controllers='*'");
    }
    if (!running.contains(ControllerOptions.SCHEDULER)) {
      flags.put(ControllerOptions.SCHEDULER, "--scheduler");
    }
    if (!running.contains(HOLLOW_NODES) && !configuration.isTrue(Setting.REAL_NODES)) {
      flags.put("nodes", "--nodes=1");
    }
    return flags.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "disabled: %s; to run Pods, start with %s"
                .formatted(String.join(", ", flags.keySet()), String.join(" ", flags.values())));
  }
}
