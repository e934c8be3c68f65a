package io.binnacle.httpserver;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Phaser;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
final class UnauthenticatedStreamLimitTest {
  private static final int STREAMS = 30;

  @TempDir private static Path directory;

  @Test
  void requestsWaitForAResponseOrForAuthentication() {
    List<Integer> started = new ArrayList<>();
    UnauthenticatedStreamLimit gate = new UnauthenticatedStreamLimit(Runnable::run);
    IntStream.range(0, 8).forEach(stream -> gate.enter(stream, () -> started.add(stream)));
    assertThat(started).containsExactly(0, 1, 2, 3);

    assertThat(gate.cancel(0)).isFalse();
    assertThat(gate.cancel(4)).isTrue();
    gate.leave(1);
    gate.leave(1);
    assertThat(started).containsExactly(0, 1, 2, 3, 5);

    gate.open();
    assertThat(started).containsExactly(0, 1, 2, 3, 5, 6, 7);
  }

  @Test
  void anonymousRequestsTakeTurnsAndKeepTheirBodies() throws Exception {
    assertAllAreEchoed(ServedFixture.ANONYMOUS, () -> {});
  }

  @Test
  void authenticatedRequestsAllRunAtOnce() throws Exception {
    assertAllAreEchoed("/", new Phaser(STREAMS)::arriveAndAwaitAdvance);
  }

  private static void assertAllAreEchoed(String path, Runnable beforeResponse) throws Exception {
    ByteArrayOutputStream burst = new ByteArrayOutputStream();
    for (int stream = 1; stream < 2 * STREAMS; stream += 2) {
      burst.writeBytes(
          Http2Socket.frame(
              Http2Socket.HEADERS,
              Http2Socket.END_HEADERS,
              stream,
              Http2Socket.fields("POST", path)));
      burst.writeBytes(
          Http2Socket.frame(Http2Socket.DATA, Http2Socket.END_STREAM, stream, new byte[] {'x'}));
    }
    RequestHandler echo =
        request -> {
          beforeResponse.run();
          return ServedFixture.text(new String(request.body().read(), StandardCharsets.US_ASCII));
        };
    try (ServedFixture served = new ServedFixture(directory, 100, echo);
        Http2Socket socket = new Http2Socket(served.socket())) {
      socket.send(burst.toByteArray());
      for (int echoed = 0; echoed < STREAMS; ) {
        Http2Socket.Frame frame = socket.read();
        assertThat(frame.type()).isIn(Http2Socket.HEADERS, Http2Socket.DATA);
        echoed += frame.text().equals("x") ? 1 : 0;
      }
    }
  }
}
