package io.binnacle.httpserver;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;
import org.eclipse.jetty.io.AbstractConnection;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.AbstractConnectionFactory;
import org.eclipse.jetty.server.Connector;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class PortConnectorTest {
  private static final int BUFFER = 1 << 10;

  private final SharedJetty jetty = SharedJetty.acquire();

  @AfterEach
  void release() {
    jetty.release();
  }

  private PortConnector connector(Function<EndPoint, Connection> protocol) {
    ClientTimeouts timeouts = new ClientTimeouts();
    GracefulShutdown shutdown = new GracefulShutdown();
    ServletAdapter unused =
        new ServletAdapter(
            _ -> ServedFixture.text(""),
            new RequestReader(0, Duration.ZERO, timeouts),
            new ResponseWriter(HttpTimeouts.defaults(), timeouts, shutdown),
            shutdown,
            Duration.ZERO);
    return new PortConnector(
        jetty,
        unused,
        new AbstractConnectionFactory("test") {
          @Override
          public Connection newConnection(Connector connector, EndPoint endPoint) {
            return protocol.apply(endPoint);
          }
        });
  }

  private static Socket connect(PortConnector connector) throws IOException {
    int port = connector.listen("127.0.0.1", 0, List.of());
    Socket client = new Socket(InetAddress.getLoopbackAddress(), port);
    client.setSoTimeout(30_000);
    return client;
  }

  @Test
  void aStopClosesAConnectionThatIsBeingSetUp() throws Exception {
    CompletableFuture<Boolean> begun = new CompletableFuture<>();
    CompletableFuture<Boolean> released = new CompletableFuture<>();
    PortConnector connector =
        connector(
            endPoint -> {
              begun.complete(true);
              released.join();
              return new Reader(endPoint, new LinkedBlockingQueue<>());
            });
    try (Socket client = connect(connector)) {
      begun.get();
      connector.close();
      assertThat(client.getInputStream().read()).isNegative();
    } finally {
      released.complete(true);
      connector.close();
    }
  }

  @Test
  void aClientThatKeepsSendingIsReadInTurns() throws Exception {
    BlockingQueue<Integer> turns = new LinkedBlockingQueue<>();
    PortConnector connector = connector(endPoint -> new Reader(endPoint, turns));
    try (Socket client = connect(connector)) {
      int unread = 64 * PortEndPoint.BYTES_PER_TURN;
      client.getOutputStream().write(new byte[unread]);
      while (unread > 0) {
        int turn = turns.take();
        assertThat(turn).isLessThan(PortEndPoint.BYTES_PER_TURN + BUFFER);
        unread -= turn;
      }
    } finally {
      connector.close();
    }
  }

  /// Reads until the socket appears empty, as Jetty's protocols do, and reports how much it read.
  private final class Reader extends AbstractConnection {
    private final BlockingQueue<Integer> turns;

    Reader(EndPoint endPoint, BlockingQueue<Integer> turns) {
      super(endPoint, jetty.server().getThreadPool());
      this.turns = turns;
    }

    @Override
    public void onOpen() {
      super.onOpen();
      fillInterested();
    }

    @Override
    public void onFillable() {
      try {
        int total = 0;
        int count;
        while ((count = getEndPoint().fill(ByteBuffer.allocate(BUFFER).limit(0))) > 0) {
          total += count;
        }
        turns.add(total);
        if (count == 0) {
          fillInterested();
        }
      } catch (IOException e) {
        close();
      }
    }
  }
}
