package io.binnacle.httpserver;

import static org.eclipse.jetty.ee10.servlet.ServletContextRequest.getServletContextRequest;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.httpserver.ClientTimeouts.ClientWait;
import io.binnacle.kernel.exchange.ClientConnection;
import io.binnacle.kernel.exchange.Headers;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.RequestBody;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.threads.ClientThreadLimit;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eclipse.jetty.http.HttpField;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads requests of the servlet API: path, headers, certificates and body. Thread-safe.
final class RequestReader {
  private static final Logger LOG = LoggerFactory.getLogger(RequestReader.class);

  private static final X509Certificate[] NO_CERTIFICATES = new X509Certificate[0];

  private final int largestBody;

  /// How many bytes of an unread request body are read and discarded before the response is
  /// written.
  private final long maxDiscardedBytes;

  private final Duration requestTimeout;
  private final ClientTimeouts timeouts;

  /// @param largestBody the limit of a body in bytes
  /// @param requestTimeout how long a body may take to arrive unless the request has a deadline
  RequestReader(int largestBody, Duration requestTimeout, ClientTimeouts timeouts) {
    this.largestBody = largestBody;
    this.maxDiscardedBytes = 4L * largestBody;
    this.requestTimeout = requestTimeout;
    this.timeouts = timeouts;
  }

  /// Whether other requests may use the same connection at the same time, as over HTTP/2.
  static boolean isMultiplexed(HttpServletRequest request) {
    return !request.getProtocol().startsWith("HTTP/1");
  }

  /// Whether a request ends with its headers.
  static boolean hasNoBody(HttpServletRequest request) {
    return request.getContentLengthLong() <= 0 && request.getHeader("Transfer-Encoding") == null;
  }

  static Headers headers(HttpServletRequest request) {
    Map<String, List<String>> byName = new HashMap<>();
    for (HttpField field : getServletContextRequest(request).getHeaders()) {
      byName
          .computeIfAbsent(field.getLowerCaseName(), _ -> new ArrayList<>(1))
          .add(field.getValue());
    }
    return new Headers(byName);
  }

  /// Reads a request, except for its body, which is read on demand.
  RawRequest read(HttpServletRequest request, Headers headers, ClientConnection client)
      throws IOException {
    String query = request.getQueryString();
    return new RawRequest(
        request.getMethod(),
        RawRequest.decodePath(request.getRequestURI()),
        Query.parse(query == null ? "" : query),
        headers,
        new Body(request, Optional.empty()),
        InetAddress.getByName(request.getRemoteAddr()),
        certificates(request),
        client);
  }

  private static List<X509Certificate> certificates(HttpServletRequest request) {
    Object chain = request.getAttribute("jakarta.servlet.request.X509Certificate");
    return List.of(chain instanceof X509Certificate[] found ? found : NO_CERTIFICATES);
  }

  private final class Body implements RequestBody {
    private final HttpServletRequest request;
    private final Optional<Deadline> deadline;

    Body(HttpServletRequest request, Optional<Deadline> deadline) {
      this.request = request;
      this.deadline = deadline;
    }

    @Override
    public RequestBody withDeadline(Deadline newDeadline) {
      return new Body(request, Optional.of(newDeadline));
    }

    @Override
    public byte[] read() {
      return read(largestBody);
    }

    @Override
    public byte[] read(int limit) {
      byte[] body;
      try (ClientWait wait = timeouts.track(getServletContextRequest(request))) {
        wait.start(deadline.map(Deadline::remaining).orElse(requestTimeout));
        body = readLimited(request, Math.min(limit, largestBody), wait);
      }
      ClientThreadLimit.awaitTurn();
      return body;
    }

    @Override
    public InputStream stream() {
      try {
        return request.getInputStream();
      } catch (IOException e) {
        throw unreadable(e);
      }
    }
  }

  private static byte[] readLimited(HttpServletRequest request, int limit, ClientWait wait) {
    try (InputStream stream = new BudgetedInputStream(request.getInputStream())) {
      // As in Go, a chunked body has no declared length, whatever its Content-Length header says.
      long declared =
          request.getHeader("Transfer-Encoding") == null ? request.getContentLengthLong() : -1;
      boolean declaredTooLarge = declared > limit;
      // The declared length saves a large buffer for a small body.
      int expected = declared < 0 ? limit : (int) declared;
      byte[] body = declaredTooLarge ? new byte[0] : stream.readNBytes(expected + 1);
      if (declaredTooLarge || body.length > expected) {
        throw ApiErrors.tooLarge("Request entity too large: limit is " + limit);
      }
      return body;
    } catch (IOException e) {
      if (wait.hasTimedOut()) {
        throw ApiErrors.requestTimedOut();
      }
      throw unreadable(e);
    }
  }

  private static ApiException unreadable(IOException e) {
    return ApiErrors.badRequest("cannot read the request body: " + e.getMessage());
  }

  /// Reads and discards the rest of a body that the handler left unread, unless it is very long. An
  /// HTTP/1.1 connection closes when something is left unread, and a client that is still sending
  /// may then lose the response. A client that sent `Expect: 100-continue` may not be sending yet:
  /// reading would only ask it to begin.
  void discardRest(HttpServletRequest request, Deadline deadline) {
    if (isMultiplexed(request) || hasNoBody(request) || request.getHeader("Expect") != null) {
      return;
    }
    try {
      ServletInputStream rest = request.getInputStream();
      if (rest.isFinished()) {
        return;
      }
      try (ClientWait wait = timeouts.track(getServletContextRequest(request))) {
        wait.start(deadline.remaining());
        rest.skip(maxDiscardedBytes);
      }
    } catch (IOException e) {
      LOG.atDebug()
          .addKeyValue("reason", e.getMessage())
          .log("cannot read the rest of a request body");
    }
  }
}
