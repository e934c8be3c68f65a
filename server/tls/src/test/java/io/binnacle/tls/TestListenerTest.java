package io.binnacle.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import javax.net.ServerSocketFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class TestListenerTest {
  /// A listener that only closes its socket fails a few of these rounds.
  private static final int ROUNDS = 200;

  @Test
  void aClosedListenerHasNoConnectionsAndRefusesNewOnes() throws IOException {
    for (int round = 0; round < ROUNDS; round++) {
      TestListener listener =
          new TestListener(
              ServerSocketFactory.getDefault(),
              client -> client.getInputStream().transferTo(client.getOutputStream()));
      try (Socket client = connect(listener)) {
        client.getOutputStream().write('x');
        assertThat(client.getInputStream().read()).isEqualTo('x');
        listener.close();
        assertThatThrownBy(() -> connect(listener).close())
            .isInstanceOf(ConnectException.class)
            .hasMessageContaining("refused");
        assertThat(client.getInputStream().read()).isEqualTo(-1);
      }
    }
  }

  private static Socket connect(TestListener listener) throws IOException {
    return new Socket(InetAddress.getLoopbackAddress(), listener.port());
  }
}
