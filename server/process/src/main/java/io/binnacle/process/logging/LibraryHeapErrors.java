package io.binnacle.process.logging;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import io.binnacle.process.UncaughtErrorHandler;
import java.util.Objects;
import java.util.stream.Stream;

/// Detects in log messages of Ratis that one of its threads found the heap full. Ratis catches the
/// error, logs it and stops the member's log, so that no handler of uncaught exceptions sees it.
final class LibraryHeapErrors extends Filter<ILoggingEvent> {
  private final String library;
  private volatile Runnable whenFull = () -> {};

  /// @param library the beginning of the names of the library's loggers
  LibraryHeapErrors(String library) {
    this.library = library;
  }

  void setAction(Runnable action) {
    whenFull = action;
  }

  @Override
  public FilterReply decide(ILoggingEvent event) {
    if (event.getThrowableProxy() instanceof ThrowableProxy logged
        && event.getLoggerName().startsWith(library)
        && isCausedByFullHeap(logged.getThrowable())) {
      whenFull.run();
    }
    return FilterReply.NEUTRAL;
  }

  private static boolean isCausedByFullHeap(Throwable logged) {
    return Stream.iterate(logged, Objects::nonNull, Throwable::getCause)
        .anyMatch(UncaughtErrorHandler::isFullHeap);
  }
}
