package io.binnacle.httpserver;

import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.concurrent.CountDownLatch;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.ManagedSelector;
import org.eclipse.jetty.io.SelectorManager;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.VirtualThreads;

/// Waits for the sockets of all ports. A socket's attachment is its [PortConnector]. Thread-safe.
///
/// If the executor is a `TryExecutor`, a selector thread handles the request that it has found
/// itself, and another thread of a small pool continues to select. A few slow HTTP/1.1 clients
/// could then occupy all threads of the pool. Therefore the selectors get a plain executor.
final class SharedSelectors extends SelectorManager {

  /// @param server the server, whose thread pool must create virtual threads
  SharedSelectors(Server server) {
    super(VirtualThreads.getExecutor(server.getThreadPool()), server.getScheduler(), count());
  }

  /// Returns the number of selectors. They need several threads, since they also decrypt and parse
  /// HTTP/2.
  static int count() {
    return Math.max(2, Runtime.getRuntime().availableProcessors() / 2);
  }

  /// While the manager starts, it starts only selector loops. On virtual threads they would wait
  /// behind the requests of a busy server.
  @Override
  protected void execute(Runnable task) {
    if (isStarting()) {
      Thread.ofPlatform().daemon().name("http-selector").start(task);
    } else {
      super.execute(task);
    }
  }

  /// Makes the operating system close the sockets that were closed without Jetty's knowledge. The
  /// JDK keeps a socket until its selector wakes up.
  void releaseClosedSockets() {
    getBeans(ManagedSelector.class).forEach(selector -> selector.submit(_ -> {}));
  }

  /// Waits until each selector has come to the next turn of its loop.
  void awaitProgress() throws InterruptedException {
    for (ManagedSelector selector : getBeans(ManagedSelector.class)) {
      CountDownLatch turned = new CountDownLatch(1);
      selector.submit(_ -> turned.countDown());
      turned.await();
    }
  }

  @Override
  protected EndPoint newEndPoint(
      SelectableChannel channel, ManagedSelector selector, SelectionKey key) {
    return new PortEndPoint(
        (PortConnector) key.attachment(), (SocketChannel) channel, selector, key);
  }

  @Override
  public Connection newConnection(SelectableChannel channel, EndPoint endPoint, Object attachment) {
    PortConnector port = (PortConnector) attachment;
    return port.getDefaultConnectionFactory().newConnection(port, endPoint);
  }

  @Override
  protected void onAcceptFailed(SelectableChannel channel, Throwable cause, Object attachment) {
    PortConnector port = (PortConnector) attachment;
    port.pacing().endStep();
    port.forget(channel);
    releaseClosedSockets();
  }

  @Override
  protected void endPointOpened(EndPoint endPoint) {
    ((PortEndPoint) endPoint).port().onEndPointOpened(endPoint);
  }

  @Override
  protected void endPointClosed(EndPoint endPoint) {
    ((PortEndPoint) endPoint).port().onEndPointClosed(endPoint);
  }
}
