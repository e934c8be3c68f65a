package io.binnacle.httpserver;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpHeaderValue;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.handler.ErrorHandler;
import org.eclipse.jetty.util.Callback;

/// Answers requests that are not valid HTTP. Like Go's `net/http`, it sends a message in plain text
/// and closes the connection; Jetty would send an HTML page. Thread-safe.
final class ProtocolErrorHandler extends ErrorHandler {
  private static final HttpField PLAIN_TEXT =
      new HttpField(HttpHeader.CONTENT_TYPE, "text/plain; charset=utf-8");

  /// The most frequent cause is `Authorization: Bearer $TOKEN` with an empty token, which Jetty
  /// accepts over HTTP/1.1 and refuses over HTTP/2.
  private static final String INVALID_HEADER_VALUE =
      ": invalid header value: leading or trailing space, or a control character";

  @Override
  public boolean handle(Request request, Response response, Callback callback) {
    String reason = Optional.ofNullable(request.getAttribute(ERROR_MESSAGE)).orElse("").toString();
    int status = status(response.getStatus(), reason);
    response.setStatus(status);
    response.getHeaders().put(PLAIN_TEXT);
    // Over HTTP/2, the connection stays open for its other requests.
    if (request.getConnectionMetaData().getHttpVersion() != HttpVersion.HTTP_2) {
      response.getHeaders().put(HttpHeader.CONNECTION, HttpHeaderValue.CLOSE.asString());
    }
    byte[] message = message(status, reason).getBytes(StandardCharsets.UTF_8);
    response.getHeaders().put(HttpHeader.CONTENT_LENGTH, message.length);
    response.write(true, ByteBuffer.wrap(message), callback);
    return true;
  }

  /// Returns Go's status for an error.
  ///
  /// @param status Jetty's status
  /// @param reason Jetty's message, which tells apart errors of the same status
  private static int status(int status, String reason) {
    return switch (status) {
      case HttpStatus.URI_TOO_LONG_414 -> HttpStatus.REQUEST_HEADER_FIELDS_TOO_LARGE_431;
      case HttpStatus.UPGRADE_REQUIRED_426 -> HttpStatus.HTTP_VERSION_NOT_SUPPORTED_505;
      case HttpStatus.HTTP_VERSION_NOT_SUPPORTED_505 ->
          reason.equals("Unsupported Version") ? status : HttpStatus.BAD_REQUEST_400;
      case HttpStatus.BAD_REQUEST_400 ->
          reason.contains("chunked not last") ? HttpStatus.NOT_IMPLEMENTED_501 : status;
      default -> status;
    };
  }

  private static String message(int status, String reason) {
    return switch (status) {
      case HttpStatus.NOT_IMPLEMENTED_501 -> "Unsupported transfer encoding";
      case HttpStatus.HTTP_VERSION_NOT_SUPPORTED_505 ->
          "505 HTTP Version Not Supported: unsupported protocol version";
      case HttpStatus.BAD_REQUEST_400 -> "400 Bad Request" + detail(reason);
      default -> status + " " + HttpStatus.getMessage(status);
    };
  }

  private static String detail(String reason) {
    return switch (reason) {
      case "No Host" -> ": missing required Host header";
      case "Bad HostPort", "Bad Authority", "Unsafe Host" -> ": malformed Host header";
      default -> reason.startsWith("Illegal header value") ? INVALID_HEADER_VALUE : "";
    };
  }
}
