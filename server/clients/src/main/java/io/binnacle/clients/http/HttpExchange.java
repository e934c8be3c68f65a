package io.binnacle.clients.http;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.kernel.exchange.Header;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.net.ProtocolException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// Sends an HTTP/1.1 request over a connection and reads the headers of the response.
final class HttpExchange {
  private static final int MAX_HEADER_BYTES = 1 << 20;

  /// A short header takes about 30 times as much heap as it takes on the wire.
  private static final int MAX_HEADERS = 2_000;

  private static final int CHUNK = 32 << 10;
  private static final Pattern STATUS_CODE = Pattern.compile("[1-5]\\d\\d");
  private static final Pattern CONTENT_LENGTH = Pattern.compile("\\d{1,18}");

  private HttpExchange() {}

  /// Sends a request without a read timeout: the caller has the connection closed at the request's
  /// deadline. Closes the connection if the request fails.
  static OutboundResponse sendWithoutReadTimeout(
      RequestMessage request, OutboundConnection connection) throws OutboundException {
    return send(request, connection, Duration.ZERO, Duration.ZERO);
  }

  /// Sends a request, and closes the connection if that fails.
  ///
  /// @param headerTimeout limits each read of the response's headers; zero for no limit
  /// @param bodyTimeout limits each later read; zero for no limit
  static OutboundResponse send(
      RequestMessage request,
      OutboundConnection connection,
      Duration headerTimeout,
      Duration bodyTimeout)
      throws OutboundException {
    boolean succeeded = false;
    try {
      connection.setReadTimeout(headerTimeout);
      OutboundResponse response = send(request, connection);
      connection.setReadTimeout(bodyTimeout);
      connection.reportCertificate();
      succeeded = true;
      return response;
    } catch (IOException e) {
      throw GoNetworkErrors.exchangeError(e);
    } finally {
      if (!succeeded) {
        connection.close();
      }
    }
  }

  static OutboundResponse send(RequestMessage request, OutboundConnection connection)
      throws IOException {
    Optional<IOException> sendFailure = write(connection.adapt(request), connection.out());
    try {
      return readResponse(request, connection, sendFailure.isEmpty());
    } catch (IOException e) {
      // The error from sending the body is more specific than that of the closed connection that
      // follows it.
      throw sendFailure.orElse(e);
    }
  }

  /// Writes the request. A backend may respond, for example with a refusal, before it has the whole
  /// body.
  ///
  /// @return why the rest of the body could not be sent; empty when all was sent
  private static Optional<IOException> write(RequestMessage request, OutputStream out)
      throws IOException {
    checkHead(request);
    // Without a Content-Length, the first byte shows whether there is a body at all.
    byte[] first = request.length() < 0 ? request.body().readNBytes(1) : new byte[0];
    boolean chunked = first.length > 0;
    StringBuilder head =
        new StringBuilder(request.method())
            .append(' ')
            .append(request.target())
            .append(" HTTP/1.1\r\n");
    for (Header header : request.headers()) {
      head.append(header.name()).append(": ").append(header.value()).append("\r\n");
    }
    if (chunked) {
      head.append("Transfer-Encoding: chunked\r\n");
    } else if (request.length() > 0 || expectsBody(request.method())) {
      head.append("Content-Length: ").append(Math.max(0, request.length())).append("\r\n");
    }
    byte[] headers = head.append("\r\n").toString().getBytes(StandardCharsets.ISO_8859_1);
    boolean isInMemory = request.body() instanceof ByteArrayInputStream;
    if (isInMemory && request.length() > 0 && request.length() <= CHUNK) {
      return writeAtOnce(headers, request.body().readNBytes((int) request.length()), out);
    }
    out.write(headers);
    out.flush();
    if (!chunked && request.length() <= 0) {
      return Optional.empty();
    }
    InputStream body =
        chunked
            ? new SequenceInputStream(new ByteArrayInputStream(first), request.body())
            : new FixedLengthBody(request.body(), request.length());
    return copy(body, out, chunked);
  }

  /// Refuses control characters in the request line and the headers: after a line break, the rest
  /// would be read as another header or another request.
  static void checkHead(RequestMessage request) throws ProtocolException {
    if (!isOneWord(request.method()) || !isOneWord(request.target())) {
      throw new ProtocolException("net/http: invalid request line");
    }
    for (Header header : request.headers()) {
      if (!isOneWord(header.name()) || header.name().indexOf(':') >= 0) {
        throw new ProtocolException(
            "net/http: invalid header field name " + FieldError.quote(header.name()));
      }
      if (!header.value().chars().allMatch(HttpExchange::isAllowedInHeader)) {
        throw new ProtocolException(
            "net/http: invalid header field value for " + FieldError.quote(header.name()));
      }
    }
  }

  static boolean isOneWord(String text) {
    return !text.isEmpty() && text.chars().allMatch(c -> c > ' ' && c != 0x7f);
  }

  /// Writes a small request in one piece, which needs one record of TLS and one packet less.
  private static Optional<IOException> writeAtOnce(byte[] headers, byte[] body, OutputStream out) {
    byte[] message = Arrays.copyOf(headers, headers.length + body.length);
    System.arraycopy(body, 0, message, headers.length, body.length);
    try {
      out.write(message);
      out.flush();
      return Optional.empty();
    } catch (IOException refused) {
      return Optional.of(refused);
    }
  }

  private static boolean expectsBody(String method) {
    return method.equals("POST") || method.equals("PUT") || method.equals("PATCH");
  }

  private static Optional<IOException> copy(InputStream body, OutputStream out, boolean chunked)
      throws IOException {
    byte[] buffer = new byte[CHUNK];
    int count;
    do {
      count = body.read(buffer);
      try {
        if (chunked) {
          writeChunk(out, buffer, Math.max(0, count));
        } else if (count > 0) {
          out.write(buffer, 0, count);
        }
        out.flush();
      } catch (IOException refused) {
        return Optional.of(refused);
      }
    } while (count >= 0);
    return Optional.empty();
  }

  /// Writes a chunk; an empty one ends the body.
  private static void writeChunk(OutputStream out, byte[] buffer, int count) throws IOException {
    out.write((Integer.toHexString(count) + "\r\n").getBytes(StandardCharsets.US_ASCII));
    out.write(buffer, 0, count);
    out.write("\r\n".getBytes(StandardCharsets.US_ASCII));
  }

  private static OutboundResponse readResponse(
      RequestMessage request, OutboundConnection connection, boolean sentAll) throws IOException {
    LineReader reader = new LineReader(connection.in(), MAX_HEADER_BYTES);
    while (true) {
      String statusLine = reader.readLine();
      int status = parseStatus(statusLine);
      List<Header> headers = readHeaders(reader);
      if (status >= 200 || status == 101) {
        InputStream body = body(request, status, headers, connection.in());
        boolean reusable =
            sentAll
                && (hasNoBody(request, status)
                    || isChunked(headers)
                    || OutboundResponse.first(headers, "Content-Length").isPresent())
                && statusLine.startsWith("HTTP/1.1")
                && headers.stream().noneMatch(HttpExchange::announcesClose);
        return new OutboundResponse(status, headers, body, connection, reusable);
      }
    }
  }

  private static boolean hasNoBody(RequestMessage request, int status) {
    return request.method().equals("HEAD") || status == 204 || status == 304;
  }

  private static boolean isChunked(List<Header> headers) {
    return OutboundResponse.first(headers, "Transfer-Encoding")
        .filter(coding -> coding.equalsIgnoreCase("chunked"))
        .isPresent();
  }

  private static boolean announcesClose(Header header) {
    return header.name().equalsIgnoreCase("Connection")
        && header.value().toLowerCase(Locale.ROOT).contains("close");
  }

  static int parseStatus(String line) throws ProtocolException {
    String[] words = line.split(" ", 3);
    if (!line.startsWith("HTTP/1.")
        || words.length < 2
        || !STATUS_CODE.matcher(words[1]).matches()) {
      throw new ProtocolException("malformed HTTP response \"" + line + "\"");
    }
    return Integer.parseInt(words[1]);
  }

  static List<Header> readHeaders(LineReader reader) throws IOException {
    List<Header> headers = new ArrayList<>();
    for (String line = reader.readLine(); !line.isEmpty(); line = reader.readLine()) {
      if (headers.size() == MAX_HEADERS) {
        throw new ProtocolException("the response has more than " + MAX_HEADERS + " headers");
      }
      int colon = line.indexOf(':');
      if (colon <= 0 || !line.chars().allMatch(HttpExchange::isAllowedInHeader)) {
        throw new ProtocolException("malformed MIME header line: " + line);
      }
      headers.add(new Header(line.substring(0, colon).strip(), line.substring(colon + 1).strip()));
    }
    return headers;
  }

  /// Go refuses control characters in headers.
  private static boolean isAllowedInHeader(int c) {
    return (c >= ' ' && c != 0x7f) || c == '\t';
  }

  private static InputStream body(
      RequestMessage request, int status, List<Header> headers, InputStream in)
      throws ProtocolException {
    if (status == 101) {
      return in;
    }
    if (hasNoBody(request, status)) {
      return InputStream.nullInputStream();
    }
    if (isChunked(headers)) {
      return new ChunkedBody(in);
    }
    Optional<String> length = OutboundResponse.first(headers, "Content-Length");
    if (length.isEmpty()) {
      return in;
    }
    if (!CONTENT_LENGTH.matcher(length.get()).matches()) {
      throw new ProtocolException("bad Content-Length \"" + length.get() + "\"");
    }
    for (Header header : headers) {
      // With another length, the rest of this response would pass for the next one.
      if (header.name().equalsIgnoreCase("Content-Length")
          && !header.value().equals(length.get())) {
        throw new ProtocolException("message cannot contain multiple Content-Length headers");
      }
    }
    return new FixedLengthBody(in, Long.parseLong(length.get()));
  }
}
