package io.binnacle.httpserver;

import static io.binnacle.httpserver.Http2FloodGuard.BURST;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.eclipse.jetty.http2.ErrorCode;
import org.eclipse.jetty.http2.frames.PingFrame;
import org.eclipse.jetty.http2.frames.ResetFrame;
import org.eclipse.jetty.http2.frames.WindowUpdateFrame;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class Http2FloodGuardTest {
  private static final int ENDLESS = 100_000;
  private static final int UNANSWERED = 1;
  private static final int ANSWERED = 3;
  private static final int PING_BYTES = 17;
  private static final int EVENT_BYTES = 300;

  private long nanos;
  private long opened;
  private long sent;
  private final Http2FloodGuard guard =
      new Http2FloodGuard(
          new Http2FloodGuard.Streams() {
            @Override
            public long opened() {
              return opened;
            }

            @Override
            public long bytesSent() {
              return sent;
            }

            @Override
            public boolean awaitsResponse(int id) {
              return id == UNANSWERED;
            }
          },
          () -> nanos);

  @ParameterizedTest
  @ValueSource(ints = {50, 500, 500_000})
  void rapidResetsCloseTheConnectionHoweverFastTheServerReads(int perSecond) {
    Duration interval = Duration.ofSeconds(1).dividedBy(perSecond);

    assertThat(allowed(interval, () -> openAndReset(1, UNANSWERED))).isBetween(BURST, 4 * BURST);
  }

  @ParameterizedTest
  @ValueSource(ints = {50, 500, 500_000})
  void pingsCloseTheConnectionHoweverFastTheServerReads(int perSecond) {
    Duration interval = Duration.ofSeconds(1).dividedBy(perSecond);

    assertThat(allowed(interval, this::ping)).isBetween(BURST, 2 * BURST);
  }

  @Test
  void earlierRequestsDoNotPayForALongerFlood() {
    opened = 1_000_000;
    nanos = Duration.ofDays(1).toNanos();

    assertThat(allowed(Duration.ZERO, this::ping)).isBetween(BURST, 2 * BURST);
  }

  @Test
  void aClientMayCancelEveryWatch() {
    assertThat(allowed(Duration.ZERO, () -> openAndReset(1, ANSWERED))).isEqualTo(ENDLESS);
  }

  @Test
  void aClientMayCancelHalfOfItsRequestsBeforeTheirResponses() {
    assertThat(allowed(Duration.ZERO, () -> openAndReset(2, UNANSWERED))).isEqualTo(ENDLESS);
  }

  @Test
  void aClientMayCancelAllItsStreamsAtOnceWithAPingForEach() {
    opened = HttpServer.STREAMS_PER_CONNECTION;

    assertThat(allowed(Duration.ZERO, () -> openAndReset(0, UNANSWERED) && ping()))
        .isGreaterThanOrEqualTo(HttpServer.STREAMS_PER_CONNECTION);
  }

  @Test
  void anIdleClientMayKeepPinging() {
    assertThat(allowed(Duration.ofSeconds(1), this::ping)).isEqualTo(ENDLESS);
  }

  @Test
  void aClientMayPingAfterEachEventOfAWatch() {
    BooleanSupplier eventAndPing =
        () -> {
          sent += EVENT_BYTES;
          return ping();
        };

    assertThat(allowed(Duration.ZERO, eventAndPing)).isEqualTo(ENDLESS);
  }

  @Test
  void invalidWindowUpdatesCloseTheConnection() {
    assertThat(allowed(Duration.ZERO, () -> guard.onEvent(new WindowUpdateFrame(ANSWERED, 0))))
        .isEqualTo(BURST);
  }

  /// Returns how often the client can repeat a step before the guard closes the connection.
  private int allowed(Duration interval, BooleanSupplier step) {
    int count = 0;
    while (count < ENDLESS && step.getAsBoolean()) {
      count++;
      nanos += interval.toNanos();
    }
    return count;
  }

  private boolean openAndReset(int requests, int resetStream) {
    opened += requests;
    return guard.onEvent(new ResetFrame(resetStream, ErrorCode.CANCEL_STREAM_ERROR.code));
  }

  private boolean ping() {
    sent += PING_BYTES;
    return guard.onEvent(new PingFrame(/* reply= */ false));
  }
}
