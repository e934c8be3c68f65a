package io.binnacle.cli.rehearse;

import io.binnacle.cli.error.CommandErrors;
import io.binnacle.cli.run.network.NamespaceHolder;
import io.binnacle.cli.run.network.NetworkNamespace;
import io.binnacle.cli.testrun.ClientVariables;
import io.binnacle.cli.testrun.ProcessTree;
import io.binnacle.cli.testrun.TestCommand;
import io.binnacle.cli.testrun.Workspace;
import io.binnacle.files.kubeconfig.KubeconfigFiles;
import io.binnacle.process.CommandEnvironment;
import io.binnacle.rehearse.ClusterCopy;
import io.binnacle.rehearse.Rehearsal;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Runs the user's command in a network namespace in which only the copy can be reached. Its output
/// goes to standard error, so that standard output has only the report.
///
/// @param context the source's context, which then selects the copy
/// @param namespace the default namespace of that context
record IsolatedCommand(
    List<String> words,
    ClusterCopy copy,
    String context,
    String namespace,
    CommandEnvironment environment)
    implements Rehearsal.Command {

  /// Fails unless this system can isolate a command.
  static void requireIsolation(CommandEnvironment environment) throws SpiException {
    try {
      NamespaceHolder.requirePrograms(environment);
    } catch (IOException e) {
      throw cannotIsolate(e);
    }
  }

  private static SpiException cannotIsolate(IOException cause) {
    return CommandErrors.usage(
        "will not run the command, because nothing would keep it from the real cluster: it needs a Linux network namespace, but "
            + cause.getMessage(),
        cause);
  }

  @Override
  public int run(Consumer<Rehearsal.Running> started) throws SpiException, InterruptedException {
    Path temporary = Workspace.parent(environment);
    try (Workspace workspace = Workspace.create(temporary, environment);
        NetworkNamespace network = isolate(workspace)) {
      List<String> line = new ArrayList<>(network.commandPrefix());
      line.addAll(List.of("/bin/sh", "-c", "exec \"$@\" >&2", "sh"));
      line.addAll(words);
      ProcessBuilder process = new ProcessBuilder(line).inheritIO();
      ClientVariables.selectCluster(
          process.environment(), Files.writeString(workspace.resolve("kubeconfig"), kubeconfig()));
      ClientVariables.bypassProxy(process.environment());
      TestCommand command = TestCommand.of(words, environment);
      int status =
          command.run(
              process, workspace, child -> started.accept(new ProcessTree(child.toHandle())::kill));
      if (command.interruptStatus().isPresent()) {
        throw new InterruptedException();
      }
      return status;
    } catch (IOException e) {
      throw CommandErrors.badFile("cannot create temporary files in " + temporary, e);
    }
  }

  private NetworkNamespace isolate(Workspace workspace) throws SpiException, IOException {
    Path sockets = Files.createDirectory(workspace.resolve("net"));
    try {
      return NetworkNamespace.create(sockets, copy.listen().getPort(), environment);
    } catch (IOException e) {
      throw cannotIsolate(e);
    }
  }

  private String kubeconfig() throws SpiException {
    KubeconfigFiles admin = KubeconfigFiles.parse(Path.of("admin.kubeconfig"), copy.kubeconfig());
    ObjectValue renamed =
        ObjectValue.of("name", Value.of(context))
            .with(
                "context", admin.currentContext().content().with("namespace", Value.of(namespace)));
    return admin
        .content()
        .with("contexts", ListValue.of(renamed))
        .with("current-context", Value.of(context))
        .toJson();
  }
}
