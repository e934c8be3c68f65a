package io.binnacle.httpserver;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.kernel.exchange.Header;
import io.binnacle.kernel.exchange.Headers;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.exchange.WatchBody;
import io.binnacle.kernel.exchange.WatchBody.Batch;
import io.binnacle.kernel.exchange.WatchBody.Next;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.zip.GZIPInputStream;
import java.util.zip.Inflater;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WatchListCompressionTest {
  private static final int HEADER_BYTES = 10;

  private final Queue<Batch> batches = new ArrayDeque<>();
  private final WatchBody events =
      new WatchBody() {
        @Override
        public void onMore(Runnable listener) {}

        @Override
        public Batch take() {
          return batches.remove();
        }

        @Override
        public void close() {}
      };
  private final WatchBody compressed = new GzipWatchBody(events);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          allowWatchBookmarks=true&sendInitialEvents=true&resourceVersionMatch=NotOlderThan | br, gzip | '' | true
          allowWatchBookmarks=true                                 | gzip     | ''        | true
          allowWatchBookmarks=true                                 | identity | ''        | false
          allowWatchBookmarks=true                                 | gzip     | websocket | false
          allowWatchBookmarks=true&resourceVersion=7               | gzip     | ''        | false
          sendInitialEvents=true&resourceVersionMatch=NotOlderThan | gzip     | ''        | false
          """)
  void onlyStreamingListsAreCompressed(
      String query, String accepted, String upgrade, boolean isCompressed) {
    Response plain = new Response.Watch(200, "application/json", List.of(), events);
    RawRequest request =
        new RawRequest(
            "GET",
            "/api/v1/pods",
            Query.parse("watch=true&" + query),
            new Headers(Map.of("accept-encoding", List.of(accepted), "upgrade", List.of(upgrade))),
            () -> new byte[0],
            InetAddress.getLoopbackAddress(),
            List.of());

    Response response = new WatchListCompression(_ -> plain).handle(request);

    assertThat(response.headers().contains(new Header("Content-Encoding", "gzip")))
        .isEqualTo(isCompressed);
    assertThat(response.equals(plain)).isEqualTo(!isCompressed);
  }

  @Test
  void eachBatchCanBeDecodedAtOnceAndAllFormOneStream() throws Exception {
    byte[] noise = new byte[100_000];
    new Random(1).nextBytes(noise);
    byte[] large = "{\"type\":\"ADDED\"}\n".repeat(5_000).getBytes(StandardCharsets.UTF_8);
    byte[] small = Arrays.copyOf(large, 17);
    ByteArrayOutputStream plain = new ByteArrayOutputStream();
    ByteArrayOutputStream sent = new ByteArrayOutputStream();
    try (Inflater client = new Inflater(/* nowrap= */ true)) {
      for (byte[] frame : List.of(large, small, noise, large, small)) {
        byte[] bytes = send(Next.MORE, frame, small);
        int start = sent.size() == 0 ? HEADER_BYTES : 0;
        client.setInput(bytes, start, bytes.length - start);
        assertThat(client.inflate(new byte[200_000])).isEqualTo(frame.length + small.length);
        // The empty block after which Go's decoder returns the data.
        assertThat(bytes).endsWith(0, 0, -1, -1);
        sent.writeBytes(bytes);
        plain.writeBytes(frame);
        plain.writeBytes(small);
      }
    }
    sent.writeBytes(send(Next.END));

    assertThat(decode(sent.toByteArray())).isEqualTo(plain.toByteArray());
    assertThat(sent.size()).isLessThan(noise.length + large.length / 10);
  }

  @Test
  void changesAfterTheInitialListAreNotCompressed() throws Exception {
    byte[] large = new byte[100_000];
    ByteArrayOutputStream sent = new ByteArrayOutputStream();
    sent.writeBytes(send(Next.LATER, large));
    assertThat(sent.size()).isLessThan(large.length / 10);

    sent.writeBytes(send(Next.END, large));

    assertThat(sent.size()).isGreaterThan(large.length);
    assertThat(decode(sent.toByteArray())).isEqualTo(new byte[2 * large.length]);
  }

  @Test
  void aWatchWithoutEventsSendsNothingBeforeItsEnd() throws Exception {
    assertThat(send(Next.LATER)).isEmpty();
    assertThat(decode(send(Next.END))).isEmpty();
  }

  private byte[] send(Next next, byte[]... frames) {
    batches.add(new Batch(List.of(frames), next));
    Batch batch = compressed.take();
    assertThat(batch.next()).isEqualTo(next);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    batch.frames().forEach(bytes::writeBytes);
    return bytes.toByteArray();
  }

  private static byte[] decode(byte[] gzip) throws IOException {
    try (GZIPInputStream in = new GZIPInputStream(new ByteArrayInputStream(gzip))) {
      return in.readAllBytes();
    }
  }
}
