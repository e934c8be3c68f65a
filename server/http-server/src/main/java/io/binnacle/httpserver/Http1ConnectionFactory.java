package io.binnacle.httpserver;

import io.binnacle.connections.BudgetedHttpConnection;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpGenerator;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpMethod;
import org.eclipse.jetty.http.HttpParser;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.http.MetaData;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.HttpStream;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/// Creates HTTP/1.1 connections that send each chunk together with its line end, as kube-apiserver
/// does.
///
/// Jetty sends the line end of a chunk with the next chunk. Clients that read by chunks, such as
/// Python's, then see each event of a watch only when the next one happens. So the chunks are made
/// here, and Jetty sends them as if they were plain content.
final class Http1ConnectionFactory extends HttpConnectionFactory {
  private static final HttpField CHUNKED = new HttpField(HttpHeader.TRANSFER_ENCODING, "chunked");
  private static final byte[] END_OF_LINE = {'\r', '\n'};
  private static final byte[] LAST_CHUNK = {'0', '\r', '\n', '\r', '\n'};

  Http1ConnectionFactory(HttpConfiguration settings) {
    super(withChunkedStreams(settings));
  }

  private static HttpConfiguration withChunkedStreams(HttpConfiguration settings) {
    HttpConfiguration chunking = new HttpConfiguration(settings);
    chunking.addCustomizer(
        (request, _) -> {
          request.addHttpStreamWrapper(ChunkedStream::new);
          return request;
        });
    return chunking;
  }

  @Override
  public Connection newConnection(Connector connector, EndPoint endPoint) {
    return configure(
        new Http1Connection(getHttpConfiguration(), connector, endPoint), connector, endPoint);
  }

  /// A connection that measures how long the headers of a request take to arrive.
  static final class Http1Connection extends BudgetedHttpConnection {
    /// The number of the request whose headers were incomplete at the last check, or -1, and when
    /// that was first noticed. Used by one thread.
    private long incompleteRequest = -1;

    private long incompleteSince;

    private Http1Connection(HttpConfiguration settings, Connector connector, EndPoint endPoint) {
      super(settings, connector, endPoint, PortEndPoint.memoryOf(endPoint));
    }

    @Override
    protected HttpGenerator newHttpGenerator() {
      return new HeadersOnlyGenerator();
    }

    /// Whether the headers of a request have been incomplete for longer than the timeout, or the
    /// first request of the connection has not begun in that time.
    ///
    /// @param now by the clock of `System.nanoTime()`
    boolean hasLateHeaders(long now, Duration timeout) {
      HttpParser parser = getParser();
      long requests = getMessagesIn();
      if (!parser.inHeaderState() || (parser.isStart() && requests > 0)) {
        incompleteRequest = -1;
        return false;
      }
      if (incompleteRequest != requests) {
        incompleteRequest = requests;
        incompleteSince = now;
      }
      return now - incompleteSince > timeout.toNanos();
    }
  }

  /// Writes the headers of chunked responses and leaves the chunks to [ChunkedStream].
  private static final class HeadersOnlyGenerator extends HttpGenerator {
    @Override
    public boolean isChunking() {
      return false;
    }
  }

  /// Makes chunks of the content of one response whose length is not known at its start. Used by
  /// one thread at a time.
  private static final class ChunkedStream extends HttpStream.Wrapper {
    private boolean chunked;

    ChunkedStream(HttpStream stream) {
      super(stream);
    }

    @Override
    public void send(
        MetaData.Request request,
        MetaData.@Nullable Response head,
        boolean last,
        @Nullable ByteBuffer content,
        Callback callback) {
      MetaData.@Nullable Response newHead = head;
      if (head != null) {
        chunked = !last && needsChunks(request, head);
        newHead = chunked ? withChunkedHeader(head) : head;
      }
      super.send(request, newHead, last, chunked ? chunk(content, last) : content, callback);
    }

    /// As in Go, a response of unknown length is chunked even if the connection closes after it.
    private static boolean needsChunks(MetaData.Request request, MetaData.Response head) {
      return head.getHttpVersion() == HttpVersion.HTTP_1_1
          && !HttpMethod.HEAD.is(request.getMethod())
          && !HttpStatus.isInformational(head.getStatus())
          && head.getStatus() != HttpStatus.NO_CONTENT_204
          && head.getStatus() != HttpStatus.NOT_MODIFIED_304
          && head.getContentLength() < 0
          && !head.getHttpFields().contains(HttpHeader.CONTENT_LENGTH);
    }

    private static MetaData.Response withChunkedHeader(MetaData.Response head) {
      return new MetaData.Response(
          head.getStatus(),
          head.getReason(),
          head.getHttpVersion(),
          HttpFields.build(head.getHttpFields()).put(CHUNKED),
          head.getContentLength(),
          head.getTrailersSupplier());
    }

    private static ByteBuffer chunk(@Nullable ByteBuffer content, boolean last) {
      int length = content == null ? 0 : content.remaining();
      byte[] size = Integer.toHexString(length).getBytes(StandardCharsets.US_ASCII);
      int frameLength = length == 0 ? 0 : size.length + length + 2 * END_OF_LINE.length;
      ByteBuffer chunk = ByteBuffer.allocate(frameLength + (last ? LAST_CHUNK.length : 0));
      if (content != null && length > 0) {
        chunk.put(size).put(END_OF_LINE).put(content).put(END_OF_LINE);
      }
      if (last) {
        chunk.put(LAST_CHUNK);
      }
      return chunk.flip();
    }
  }
}
