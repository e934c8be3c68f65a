package io.binnacle.clients.egress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.clients.http.StreamSocket;
import io.binnacle.testing.Polling;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class ReadAheadTest {
  private final CountDownLatch closed = new CountDownLatch(1);

  private Socket readAhead(byte[] content, Duration patience) throws IOException {
    return ReadAhead.of(
        new StreamSocket(
            new ByteArrayInputStream(content),
            OutputStream.nullOutputStream(),
            () -> {},
            closed::countDown),
        "node-1:10250",
        patience);
  }

  @Test
  void aUserThatKeepsReadingGetsEverything() throws Exception {
    byte[] content = new byte[3_000_001];
    new Random(1).nextBytes(content);
    try (Socket socket = readAhead(content, Duration.ofMinutes(5))) {
      assertThat(socket.getInputStream().readAllBytes()).isEqualTo(content);
    }
  }

  @Test
  void whatFitsTheBufferWaitsForAnyTime() throws Exception {
    try (Socket socket = readAhead(new byte[200_000], Duration.ZERO)) {
      Polling.eventually(() -> socket.getInputStream().available() == 200_000);
      assertThat(socket.getInputStream().readAllBytes()).hasSize(200_000);
      assertThat(closed.getCount()).isOne();
    }
  }

  @Test
  void aTruncatedStreamDoesNotEndAsIfItWereComplete() throws Exception {
    try (Socket socket = readAhead(new byte[1 << 20], Duration.ZERO)) {
      closed.await();
      assertThatThrownBy(() -> socket.getInputStream().readAllBytes())
          .hasMessageContaining("was not read");
    }
  }

  @Test
  void closingClosesTheTunnelAndFailsReads() throws Exception {
    Socket socket = readAhead(new byte[1 << 20], Duration.ofMinutes(5));
    socket.close();
    assertThat(closed.getCount()).isZero();
    assertThatThrownBy(() -> socket.getInputStream().read())
        .hasMessage("use of closed network connection");
  }
}
