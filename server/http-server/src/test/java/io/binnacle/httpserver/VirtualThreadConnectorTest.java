package io.binnacle.httpserver;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.thread.VirtualThreadPool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class VirtualThreadConnectorTest {
  @Test
  void aStopClosesAConnectionThatIsBeingSetUp() throws Exception {
    CompletableFuture<Boolean> begun = new CompletableFuture<>();
    CompletableFuture<Boolean> released = new CompletableFuture<>();
    HttpConnectionFactory slow =
        new HttpConnectionFactory() {
          @Override
          public Connection newConnection(Connector connector, EndPoint endPoint) {
            begun.complete(true);
            released.join();
            return super.newConnection(connector, endPoint);
          }
        };
    VirtualThreadPool threads = new VirtualThreadPool();
    threads.setVirtualThreadsExecutor(Executors.newVirtualThreadPerTaskExecutor());
    Server server = new Server(threads);
    VirtualThreadConnector connector = new VirtualThreadConnector(server, slow);
    connector.setHost("127.0.0.1");
    server.addConnector(connector);
    server.start();
    try (Socket client = new Socket(InetAddress.getLoopbackAddress(), connector.getLocalPort())) {
      client.setSoTimeout(30_000);
      begun.get();
      server.stop();
      assertThat(client.getInputStream().read()).isNegative();
    } finally {
      released.complete(true);
      server.stop();
    }
  }
}
