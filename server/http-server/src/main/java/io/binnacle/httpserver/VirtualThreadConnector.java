package io.binnacle.httpserver;

import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import org.eclipse.jetty.io.SelectorManager;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.VirtualThreads;
import org.eclipse.jetty.util.thread.Scheduler;

/// A Jetty connector that serves all requests on virtual threads; only its selector loops have
/// platform threads.
///
/// If the executor is a `TryExecutor`, a selector thread handles the request that it has found
/// itself, and another thread of a small pool continues to select. A few slow HTTP/1.1 clients
/// could then occupy all threads of the pool. Therefore the selectors get a plain [Executor].
final class VirtualThreadConnector extends ServerConnector {
  /// The number of threads that accept connections.
  private static final int ACCEPTORS = 1;

  private final AcceptedChannels channels = new AcceptedChannels();

  /// Held by the acceptor while it accepts.
  private final Semaphore accepting = new Semaphore(1);

  /// @param server the server, whose thread pool must create virtual threads
  VirtualThreadConnector(Server server, ConnectionFactory... protocols) {
    super(server, ACCEPTORS, selectors(), protocols);
    getSelectorManager().addEventListener(channels);
  }

  @Override
  public void accept(int acceptor) throws IOException {
    accepting.acquireUninterruptibly();
    try {
      if (!isOpen()) {
        throw new ClosedChannelException();
      }
      super.accept(acceptor);
    } finally {
      accepting.release();
    }
  }

  /// Stops listening, and waits until the acceptor has noticed it, since Jetty interrupts it next.
  /// A virtual thread accepts once more when it wakes up, and if it is interrupted by then, the JDK
  /// drops that socket without closing it.
  @Override
  public void close() {
    super.close();
    accepting.acquireUninterruptibly();
    accepting.release();
  }

  /// Ends the acceptor once the connector is closed. Jetty would log a warning and try again.
  @Override
  protected boolean handleAcceptFailure(Throwable failure) {
    return isOpen() && super.handleAcceptFailure(failure);
  }

  @Override
  protected void doStop() throws Exception {
    try {
      super.doStop();
    } finally {
      channels.closeAll();
    }
  }

  /// Returns the number of selectors. They need several threads, since they also decrypt and parse
  /// HTTP/2.
  private static int selectors() {
    return Math.max(2, Runtime.getRuntime().availableProcessors() / 2);
  }

  @Override
  protected SelectorManager newSelectorManager(Executor threads, Scheduler scheduler, int count) {
    return new ServerConnectorManager(VirtualThreads.getExecutor(threads), scheduler, count) {
      // While the manager starts, it starts only selector loops. A virtual thread would pin its
      // carrier while it selects.
      @Override
      protected void execute(Runnable task) {
        if (isStarting()) {
          Thread.ofPlatform().daemon().name("http-selector").start(task);
        } else {
          super.execute(task);
        }
      }
    };
  }
}
