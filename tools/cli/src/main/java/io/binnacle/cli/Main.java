package io.binnacle.cli;

import io.binnacle.cli.command.server.ServerStarter;
import io.binnacle.cli.commandline.CommandLineInterface;
import io.binnacle.cli.jvm.AotTraining;
import io.binnacle.cli.jvm.CacheTraining;
import io.binnacle.cli.jvm.JvmReplacement;
import io.binnacle.cli.jvm.TrainingRun;
import io.binnacle.cluster.backup.CipherWarmUp;
import io.binnacle.embedded.process.ControlPlaneProcess;
import io.binnacle.process.CommandEnvironment;
import io.binnacle.process.EmergencyExit;
import io.binnacle.process.ExitStatus;
import io.binnacle.process.HeapMonitor;
import io.binnacle.process.JarLocation;
import io.binnacle.process.SystemdNotifier;
import io.binnacle.process.UncaughtErrorHandler;
import io.binnacle.process.logging.ErrorStreamLogging;
import io.binnacle.process.logging.LogLevelHandler;
import io.binnacle.server.BinnacleServer;
import io.binnacle.server.runtime.HostProcess;
import io.binnacle.tls.CurveProvider;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;

/// Runs the command line. The jar's main class is the launcher, which starts this class on Java 25.
public final class Main {
  private Main() {}

  public static void main(String[] arguments) {
    if (arguments.length == 3 && arguments[0].equals(AotTraining.COMMAND)) {
      train(AotTraining.valueOf(arguments[1]), Path.of(arguments[2]));
    } else {
      run(arguments);
    }
  }

  private static void train(AotTraining training, Path data) {
    CurveProvider.install();
    try {
      switch (training) {
        case DURABLE -> {
          CipherWarmUp.run();
          ClusterAotTraining.run(data.resolveSibling("cluster"), training.rounds());
        }
        case EPHEMERAL -> EnvtestAotTraining.run(data);
      }
      TrainingRun.run(training, data, training.rounds());
    } catch (Exception e) {
      System.err.println("the training failed: " + e);
      // A normal exit would write an incomplete cache.
      Runtime.getRuntime().halt(1);
    }
  }

  private static void run(String[] arguments) {
    JvmReplacement.replaceIfUseful(arguments);
    System.setProperty(ControlPlaneProcess.DEDICATED_JVM, "true");
    CurveProvider.install();
    HeapMonitor heap = HeapMonitor.start();
    UncaughtErrorHandler errorHandler = new UncaughtErrorHandler(heap);
    Thread.setDefaultUncaughtExceptionHandler(errorHandler);
    ErrorStreamLogging.onFullHeap(heap::endProcess);
    CommandEnvironment environment =
        new CommandEnvironment(
            new PrintStream(System.out, true, StandardCharsets.UTF_8),
            new PrintStream(System.err, true, StandardCharsets.UTF_8),
            System.getenv(),
            JarLocation.folder());
    CommandLineInterface commands =
        new CommandLineInterface(
            environment,
            ServerStarter.of(
                (options, plugins) -> {
                  BinnacleServer server =
                      BinnacleServer.begin(
                          options,
                          plugins,
                          new HostProcess(LogLevelHandler.ofProcess(), heap::isFullOfLiveObjects));
                  heap.includeDataSize(server::dataBytes);
                  return server;
                },
                server -> onReady(server, arguments)));
    int status = ExitStatus.FAILURE;
    try {
      // The cause of a failure is the last line, even if a thread has outlived the server.
      status = commands.run(ErrorStreamLogging::end, arguments);
    } catch (RuntimeException | Error e) {
      // The launcher would wrap the exception.
      errorHandler.uncaughtException(Thread.currentThread(), e);
    }
    System.exit(status);
  }

  private static void onReady(BinnacleServer server, String[] arguments) {
    if (!hasDebugger()) {
      server.startWatchdog(EmergencyExit::end);
    }
    SystemdNotifier.reportReady(System.getenv());
    CacheTraining.startIfNeeded(Clock.systemUTC(), arguments);
  }

  /// A thread at a breakpoint would look like a stall.
  private static boolean hasDebugger() {
    return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .anyMatch(option -> option.startsWith("-agentlib:jdwp") || option.startsWith("-Xrunjdwp"));
  }
}
