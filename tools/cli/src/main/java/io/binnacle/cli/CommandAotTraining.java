package io.binnacle.cli;

import io.binnacle.cli.commandline.CommandLineInterface;
import io.binnacle.cli.jvm.JvmReplacement;
import io.binnacle.launcher.Launcher;
import io.binnacle.process.CommandEnvironment;
import io.binnacle.process.JarLocation;
import io.binnacle.server.lifecycle.StartException;
import io.binnacle.tls.CurveProvider;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The main class of the process whose JVM writes the AOT cache for commands other than servers. It
/// runs the usual ones on a named cluster.
public final class CommandAotTraining {
  private static final List<String> COMMANDS =
      List.of(
          "--help",
          "cluster list",
          "cluster list -o json",
          "status",
          "kubeconfig create --user ann --output ~/kubeconfig",
          "backup ~/backup --key-file ~/key",
          "restore ~/backup --key-file ~/key --data-dir ~/restored",
          "export ~/snapshot",
          "history node/hollow-0",
          "run pod/web --no-mount-namespace --wait 2m -- true");

  private static final String POD =
      """
      apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec: {containers: [{name: web, image: web}]}
      """;

  private static final int KEY_BYTES = 32;

  private CommandAotTraining() {}

  /// @param arguments an empty directory, which is the home directory of the commands
  public static void main(String[] arguments) throws Exception {
    CommandLineInterface commands =
        new CommandLineInterface(
            new CommandEnvironment(
                System.out, System.err, Map.of("HOME", arguments[0]), JarLocation.folder()),
            (_, _) -> {
              throw StartException.stopped();
            });
    JvmReplacement.rehearse();
    CurveProvider.install();
    Path pod = Files.writeString(Path.of(arguments[0], "pod.yaml"), POD);
    Files.write(Path.of(arguments[0], "key"), new SecureRandom().generateSeed(KEY_BYTES));
    boolean succeeded = commands.run("cluster", "create", "--manifests=" + pod) == 0;
    try {
      for (String command : COMMANDS) {
        succeeded &= commands.run(inHome(command, arguments[0])) == 0;
      }
    } finally {
      succeeded &= commands.run("cluster", "delete") == 0;
    }
    if (!succeeded) {
      // A normal exit would write an incomplete cache.
      Runtime.getRuntime().halt(1);
    }
    Launcher.main(new String[] {"version"});
  }

  private static String[] inHome(String command, String home) {
    return Stream.of(command.split(" ", -1))
        .map(word -> word.replace("~", home))
        .toArray(String[]::new);
  }
}
