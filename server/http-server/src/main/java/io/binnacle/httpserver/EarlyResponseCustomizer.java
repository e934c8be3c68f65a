package io.binnacle.httpserver;

import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpStream;
import org.eclipse.jetty.server.Request;

/// Keeps HTTP/2 responses valid when they are sent before the whole request has arrived.
///
/// The stream is reset after such a response, so that the client stops sending a body that nobody
/// reads. Clients keep the response only if the reset has the code `NO_ERROR` (RFC 9113 section
/// 8.1). Jetty sends that code only for one particular failure object, but wraps this object in
/// another failure first.
final class EarlyResponseCustomizer implements HttpConfiguration.Customizer {
  @Override
  public Request customize(Request request, HttpFields.Mutable responseHeaders) {
    request.addHttpStreamWrapper(UnreadBodyStream::new);
    return request;
  }

  private static final class UnreadBodyStream extends HttpStream.Wrapper {
    UnreadBodyStream(HttpStream stream) {
      super(stream);
    }

    @Override
    public void failed(Throwable failure) {
      super.failed(leftOnlyBodyUnread(failure) ? HttpStream.CONTENT_NOT_CONSUMED : failure);
    }

    /// Whether the response was sent and only the request body is left unread.
    private static boolean leftOnlyBodyUnread(Throwable failure) {
      return HttpStream.CONTENT_NOT_CONSUMED.equals(failure.getCause())
          && failure.getSuppressed().length == 0;
    }
  }
}
