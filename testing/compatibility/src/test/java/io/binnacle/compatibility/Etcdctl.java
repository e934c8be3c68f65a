package io.binnacle.compatibility;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// etcdctl, talking to one server.
///
/// @param folder for files that commands name
record Etcdctl(EtcdEndpoint endpoint, Path folder) {

  /// Starts a command. Flags among the arguments replace those of the certificate, and `etcdutl` as
  /// the first one runs that instead.
  Background start(List<String> arguments) throws Exception {
    List<String> command = new ArrayList<>();
    if (arguments.getFirst().equals("etcdutl")) {
      command.add(GoProgram.ETCDUTL.path().toString());
      command.addAll(arguments.subList(1, arguments.size()));
    } else {
      command.add(GoProgram.ETCDCTL.path().toString());
      command.add("--endpoints=" + endpoint.url());
      command.add("--cacert=" + endpoint.file("ca.crt"));
      command.add("--cert=" + endpoint.file("client.crt"));
      command.add("--key=" + endpoint.file("client.key"));
      command.add("--dial-timeout=1m");
      command.add("--command-timeout=1m");
      command.addAll(arguments);
    }
    return Background.start(command, folder, Map.of());
  }

  /// What a command prints, with `[status N]` as the last line if it fails.
  String run(String... arguments) throws Exception {
    return run(List.of(arguments), "");
  }

  String run(List<String> arguments, String input) throws Exception {
    try (Background command = start(arguments)) {
      command.type(input);
      int status = command.awaitEnd();
      return command.printed() + (status == 0 ? "" : "\n[status " + status + "]");
    }
  }
}
