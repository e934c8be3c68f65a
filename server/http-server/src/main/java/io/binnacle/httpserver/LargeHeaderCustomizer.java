package io.binnacle.httpserver;

import java.nio.ByteBuffer;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.MetaData;
import org.eclipse.jetty.http2.HTTP2Connection;
import org.eclipse.jetty.http2.hpack.HpackEncoder;
import org.eclipse.jetty.server.ConnectionMetaData;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpStream;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/// Allows large response headers over HTTP/2, such as those of a proxied service.
///
/// Headers above the encoder's limit close the whole connection, and with it all its watches. The
/// limit is also the size of the buffer that each response takes for its headers, so it is raised
/// only while a response needs it.
final class LargeHeaderCustomizer implements HttpConfiguration.Customizer {
  /// The limit of a proxied server's headers, with room for those that this server adds.
  static final int LARGEST = (1 << 20) + (64 << 10);

  /// Headers that are certainly no larger than this do not need a higher limit.
  private static final int SMALL = 4 << 10;

  /// HPACK, the encoding of HTTP/2 headers, may take four bytes for a character, and some more for
  /// each field.
  private static final int MAX_BYTES_PER_CHARACTER = 4;

  private static final int MAX_OTHER_BYTES_PER_FIELD = 48;
  private static final String ATTRIBUTE = LargeHeaderCustomizer.class.getName();

  @Override
  public Request customize(Request request, HttpFields.Mutable responseHeaders) {
    ConnectionMetaData connection = request.getConnectionMetaData();
    request.addHttpStreamWrapper(stream -> new MeasuringStream(stream, connection));
    return request;
  }

  private static int maxEncodedBytes(HttpFields fields) {
    int bytes = 0;
    for (HttpField field : fields) {
      String value = field.getValue();
      int length = field.getName().length() + (value == null ? 0 : value.length());
      bytes += MAX_BYTES_PER_CHARACTER * length + MAX_OTHER_BYTES_PER_FIELD;
    }
    return bytes;
  }

  private static final class MeasuringStream extends HttpStream.Wrapper {
    private final ConnectionMetaData connection;

    MeasuringStream(HttpStream stream, ConnectionMetaData connection) {
      super(stream);
      this.connection = connection;
    }

    @Override
    public void send(
        MetaData.Request request,
        MetaData.@Nullable Response head,
        boolean last,
        @Nullable ByteBuffer content,
        Callback callback) {
      int maxBytes = head == null ? 0 : maxEncodedBytes(head.getHttpFields());
      if (maxBytes > SMALL && connection.getConnection() instanceof HTTP2Connection http2) {
        EncoderLimit limit = EncoderLimit.of(connection, http2);
        limit.raise(maxBytes);
        super.send(request, head, last, content, Callback.from(callback, limit::release));
      } else {
        super.send(request, head, last, content, callback);
      }
    }
  }

  /// The header limit of one connection's encoder. Thread-safe.
  private static final class EncoderLimit {
    private final HpackEncoder encoder;
    private int usualLimit;
    private int users;

    private EncoderLimit(HpackEncoder encoder) {
      this.encoder = encoder;
    }

    static EncoderLimit of(ConnectionMetaData connection, HTTP2Connection http2) {
      synchronized (connection) {
        if (connection.getAttribute(ATTRIBUTE) instanceof EncoderLimit existing) {
          return existing;
        }
        EncoderLimit limit = new EncoderLimit(http2.getSession().getGenerator().getHpackEncoder());
        connection.setAttribute(ATTRIBUTE, limit);
        return limit;
      }
    }

    synchronized void raise(int bytes) {
      if (users++ == 0) {
        usualLimit = encoder.getMaxHeaderListSize();
      }
      encoder.setMaxHeaderListSize(Math.max(bytes, encoder.getMaxHeaderListSize()));
    }

    synchronized void release() {
      if (--users == 0) {
        encoder.setMaxHeaderListSize(usualLimit);
      }
    }
  }
}
