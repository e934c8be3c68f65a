package io.binnacle.distribution.jar;

import io.binnacle.cli.Main;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the command line, and logs before it and while the process ends.
public final class LateLogger {
  static final String MESSAGE = "still running";

  private static final Logger LOG = LoggerFactory.getLogger(LateLogger.class);

  private LateLogger() {}

  public static void main(String[] arguments) {
    LOG.warn(MESSAGE);
    Runtime.getRuntime().addShutdownHook(new Thread(() -> LOG.warn(MESSAGE)));
    Main.main(arguments);
  }
}
