package io.binnacle.cli.commandline;

import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.command.TerminalText;
import io.binnacle.cli.command.server.ServerStarter;
import io.binnacle.process.CommandEnvironment;
import io.binnacle.process.ExitStatus;
import io.binnacle.process.logging.ErrorStreamLogging;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.ProblemList;
import io.binnacle.settings.Setting;
import io.binnacle.settings.UnknownVariables;
import io.binnacle.settings.flags.SettingFlags;
import io.binnacle.spi.SpiException;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Parses the command line and runs the command. Errors are reported as one line on standard error.
public final class CommandLineInterface {
  private static final String HELP = "--help";
  private static final String DEFAULT_COMMAND = "dev";

  private final CommandEnvironment environment;
  private final ServerStarter starter;

  /// @param starter starts the server
  public CommandLineInterface(CommandEnvironment environment, ServerStarter starter) {
    this.environment = environment;
    this.starter = starter;
  }

  /// Runs the command that `arguments` name.
  ///
  /// @return the exit status
  public int run(String... arguments) {
    return run(() -> {}, arguments);
  }

  /// Runs the command that `arguments` name.
  ///
  /// @param beforeFailure runs before the line that tells why the command has failed
  /// @return the exit status
  public int run(Runnable beforeFailure, String... arguments) {
    try {
      Optional<Invocation> invocation =
          new CommandParser(environment, starter).parse(withDefaultCommand(arguments));
      return invocation.isPresent()
          ? execute(invocation.get(), arguments.length == 0)
          : ExitStatus.CLEAN;
    } catch (SpiException e) {
      beforeFailure.run();
      print(e);
      return ExitStatus.of(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return ExitStatus.FAILURE;
    }
  }

  private int execute(Invocation invocation, boolean hasNoArguments)
      throws SpiException, InterruptedException {
    Configuration configuration = invocation.settings().configuration(environment.variables());
    UnknownVariables.rejectTypos(
        environment.variables(), configuration, invocation.listedSettings()::lists);
    UnknownVariables.of(environment.variables()).forEach(environment::warn);
    ErrorStreamLogging.setLevel(configuration.text(Setting.LOG_LEVEL));
    if (configuration.text(Setting.LOGGING_FORMAT).equals("json")) {
      ErrorStreamLogging.useJson();
    }
    ClusterFlagCheck.check(invocation, configuration, environment);
    if (hasNoArguments) {
      explainDefaultCommand(configuration);
    }
    CommandCall call =
        new CommandCall(
            configuration,
            invocation.arguments(),
            environment,
            Clock.systemUTC(),
            new SecureRandom(),
            /* printsTarget= */ false);
    return invocation.command().run(call);
  }

  /// Users of kubectl and Helm expect help here. Those who configure a server through variables
  /// know what they start.
  private void explainDefaultCommand(Configuration configuration) {
    if (Stream.of(Setting.DATA_DIR, Setting.LOG_LEVEL, Setting.LOGGING_FORMAT)
        .noneMatch(configuration::isSet)) {
      environment
          .err()
          .printf(
              "no command given: running \"binnacle %s\", which keeps its data and keys in %s;"
                  + " for the other commands, see \"binnacle --help\"%n",
              DEFAULT_COMMAND, configuration.dataDirectory());
    }
  }

  /// Adds the default command if the arguments name none, and turns `help COMMAND` into `COMMAND
  /// --help`.
  static String[] withDefaultCommand(String... arguments) {
    List<String> words = new ArrayList<>(List.of(arguments));
    if (!words.isEmpty() && words.getFirst().equals("help")) {
      words.removeFirst();
      words.add(HELP);
    }
    boolean hasCommand =
        !words.isEmpty()
            && (!words.getFirst().startsWith("-")
                || List.of(HELP, "-h", SettingFlags.HELP_ALL).contains(words.getFirst()));
    if (!hasCommand) {
      words.addFirst(DEFAULT_COMMAND);
    }
    return words.toArray(String[]::new);
  }

  private void print(SpiException failure) {
    Optional<ProblemList> list = ProblemList.of(failure);
    String message =
        list.map(found -> found.heading() + ":").orElse(String.valueOf(failure.getMessage()));
    environment.err().println("binnacle: " + asLine(message));
    list.map(ProblemList::problems)
        .orElse(List.of())
        .forEach(problem -> environment.err().println("  " + asLine(problem)));
  }

  private static String asLine(String text) {
    return TerminalText.escaped(text.replaceAll("\\s*\\R\\s*", " "));
  }
}
