package io.binnacle.httpserver;

import static org.eclipse.jetty.ee10.servlet.ServletContextRequest.getServletContextRequest;

import io.binnacle.httpserver.ClientTimeouts.ClientWait;
import io.binnacle.httpserver.GracefulShutdown.LongRunningRequest;
import io.binnacle.kernel.exchange.BodyWriter;
import io.binnacle.kernel.exchange.ByteTunnel;
import io.binnacle.kernel.exchange.ContentBody;
import io.binnacle.kernel.exchange.Header;
import io.binnacle.kernel.exchange.ProxiedBody;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.exchange.WatchBody;
import io.binnacle.spi.storage.Deadline;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Executor;
import org.eclipse.jetty.ee10.servlet.HttpOutput;
import org.eclipse.jetty.ee10.servlet.ServletContextRequest;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http2.HTTP2Connection;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.server.HttpStream;
import org.eclipse.jetty.server.Request;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes responses through the servlet API, each kind of body in its own way. Thread-safe.
final class ResponseWriter {
  private static final Logger LOG = LoggerFactory.getLogger(ResponseWriter.class);

  /// The size in bytes above which responses are compressed, as in kube-apiserver.
  private static final int COMPRESSION_THRESHOLD = 128 << 10;

  private final Duration stallTimeout;

  /// The least time for writing a response, even if the request's deadline has passed.
  private final Duration leastWriteTimeout;

  private final ClientTimeouts timeouts;
  private final GracefulShutdown shutdown;

  ResponseWriter(HttpTimeouts limits, ClientTimeouts timeouts, GracefulShutdown shutdown) {
    this.stallTimeout = limits.stalled();
    this.leastWriteTimeout =
        Collections.min(List.of(ClientTimeouts.ERROR_RESPONSE_TIMEOUT, limits.request()));
    this.timeouts = timeouts;
    this.shutdown = shutdown;
  }

  void writeHead(HttpServletRequest request, HttpServletResponse response, Response answer) {
    response.setStatus(answer.status());
    // Javalin has set "text/plain" already, which a response without a body must not have.
    response.setContentType(null);
    if (!answer.contentType().isEmpty()) {
      // The servlet API would rewrite the media type.
      getServletContextRequest(request)
          .getServletContextResponse()
          .getWrapped()
          .getHeaders()
          .put(HttpHeader.CONTENT_TYPE, answer.contentType());
    }
    for (Header header : answer.headers()) {
      if (header.equals(Response.END_HTTP2_CONNECTION)) {
        endHttp2Connection(request);
      } else {
        response.addHeader(header.name(), HeaderSanitizer.sanitize(header.value()));
      }
    }
  }

  private static void endHttp2Connection(HttpServletRequest request) {
    if (getServletContextRequest(request).getConnectionMetaData().getConnection()
        instanceof HTTP2Connection http2) {
      var _ = http2.getSession().shutdown();
    }
  }

  /// Writes the body and ends the response.
  ///
  /// @param deadline when the body of a [Response.Content] must have been written
  void writeBody(
      HttpServletRequest request, HttpServletResponse response, Response answer, Deadline deadline)
      throws IOException {
    switch (answer) {
      case Response.Content content -> writeContent(request, response, content, deadline);
      case Response.LargeContent large -> writeLargeContent(request, response, large.body());
      case Response.Proxied proxied -> writeProxied(request, response, proxied.body());
      case Response.Watch watch when WatchWebSocket.isRequested(request) ->
          writeToWebSocket(request, response, watch);
      case Response.Watch watch -> writeWatch(request, response, watch.body());
      case Response.Upgrade upgraded -> upgrade(request, upgraded.tunnel());
    }
  }

  private void writeContent(
      HttpServletRequest request,
      HttpServletResponse response,
      Response.Content content,
      Deadline deadline) {
    ConnectionWriter.writeQueuedOf(getServletContextRequest(request));
    try (ClientWait wait = timeouts.track(getServletContextRequest(request))) {
      wait.start(Collections.max(List.of(deadline.remaining(), leastWriteTimeout)));
      if (content.status() == HttpServletResponse.SC_NOT_MODIFIED) {
        // The response has no `Content-Length`: the client would take it for the length of its
        // cached copy.
        return;
      }
      ContentBody body = content.body();
      HttpOutput output = getServletContextRequest(request).getHttpOutput();
      if (request.getMethod().equals("HEAD")) {
        response.setContentLengthLong(body.length());
      } else if (body.length() > COMPRESSION_THRESHOLD && acceptsGzip(request)) {
        response.addHeader("Content-Encoding", "gzip");
        response.addHeader("Vary", "Accept-Encoding");
        writeCompressed(content, output);
      } else {
        response.setContentLengthLong(body.length());
        writePlain(body, output);
      }
    } catch (IOException clientLeft) {
      LOG.atDebug()
          .addKeyValue("reason", clientLeft.getMessage())
          .log("client disconnected before it received the response");
      abort(request, clientLeft);
    } catch (RuntimeException e) {
      // A list reads its objects from the store's files while it is written.
      LOG.atError()
          .setCause(e)
          .addKeyValue("path", request.getRequestURI())
          .log("response aborted by an internal error");
      abort(request, e);
    }
  }

  private static void writeCompressed(Response.Content content, HttpOutput output)
      throws IOException {
    ContentBody body = content.body();
    GzipEncoder gzip = new GzipEncoder();
    GzipEncoder.begin(output);
    if (body instanceof ContentBody.Chunks(List<byte[]> chunks, var _, boolean isRepeated)
        && isRepeated) {
      for (byte[] chunk : chunks) {
        gzip.compressShared(chunk, output);
      }
    } else {
      transfer(body.length(), out -> gzip.compress(body::writeTo, out), output);
    }
    // Not after a failure: the response would end as if it were complete.
    gzip.end(output);
    output.close();
  }

  private static void transfer(long length, BodyWriter body, HttpOutput output) throws IOException {
    if (length < TransferThreads.MIN_BODY_BYTES || !TransferThreads.tryWrite(body, output)) {
      body.writeTo(output);
    }
  }

  private static void writePlain(ContentBody body, HttpOutput output) throws IOException {
    if (body instanceof ContentBody.Chunks(List<byte[]> chunks, var _, var _)
        && chunks.size() == 1) {
      output.sendContent(ByteBuffer.wrap(chunks.getFirst()));
      return;
    }
    transfer(body.length(), body::writeTo, output);
    output.close();
  }

  private static boolean acceptsGzip(HttpServletRequest request) {
    String accepted = request.getHeader("Accept-Encoding");
    return accepted != null && hasGzip(accepted);
  }

  /// @param accepted the value of `Accept-Encoding`
  static boolean hasGzip(String accepted) {
    for (String coding : accepted.split(",", -1)) {
      // As upstream: codings with weights are ignored.
      if (coding.strip().equals("gzip")) {
        return true;
      }
    }
    return false;
  }

  private void writeLargeContent(
      HttpServletRequest request, HttpServletResponse response, BodyWriter body) {
    try (ClientWait wait = trackWithoutIdleTimeout(request)) {
      OutputStream out = new TimeoutOutputStream(response.getOutputStream(), wait, stallTimeout);
      // The client gets status and headers before the first bytes of the body are ready.
      out.flush();
      body.writeTo(out);
      out.close();
    } catch (IOException | RuntimeException e) {
      LOG.atDebug()
          .setCause(e)
          .addKeyValue("path", request.getRequestURI())
          .log("response aborted");
      abort(request, e);
    }
  }

  private void writeProxied(
      HttpServletRequest request, HttpServletResponse response, ProxiedBody body) {
    try (body;
        LongRunningRequest _ = shutdown.registerUnlessWrite(request, body::close);
        ClientWait wait = trackWithoutIdleTimeout(request)) {
      OutputStream out = new TimeoutOutputStream(response.getOutputStream(), wait, stallTimeout);
      out.flush();
      for (List<byte[]> batch = body.next(); !batch.isEmpty(); batch = body.next()) {
        for (byte[] bytes : batch) {
          out.write(bytes);
        }
        out.flush();
      }
      out.close();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (UncheckedIOException backendFailed) {
      abort(request, backendFailed);
    } catch (IOException clientLeft) {
      LOG.atDebug()
          .addKeyValue("reason", clientLeft.getMessage())
          .log("client disconnected during a proxied response");
    }
  }

  private void writeWatch(
      HttpServletRequest request, HttpServletResponse response, WatchBody body) {
    try (body;
        LongRunningRequest _ = shutdown.register(body::close);
        ClientWait wait = trackWithoutIdleTimeout(request)) {
      // Created before the headers are sent, so that it detects when the client disconnects after
      // them.
      WatchWriter writer =
          new WatchWriter(getServletContextRequest(request), body, wait, stallTimeout);
      OutputStream out = response.getOutputStream();
      out.flush();
      writer.run();
      out.close();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (IOException clientLeft) {
      LOG.atDebug()
          .addKeyValue("reason", clientLeft.getMessage())
          .log("client disconnected during a watch");
    } catch (RuntimeException e) {
      LOG.atError().setCause(e).log("watch aborted by an internal error");
      abort(request, e);
    }
  }

  private void writeToWebSocket(
      HttpServletRequest request, HttpServletResponse response, Response.Watch watch) {
    response.setStatus(HttpServletResponse.SC_SWITCHING_PROTOCOLS);
    response.setContentType(null);
    WatchWebSocket.headers(request)
        .forEach(header -> response.setHeader(header.name(), header.value()));
    upgrade(request, new WatchWebSocket(watch.body(), watch.contentType()));
  }

  /// Jetty hands the connection to the tunnel once status and headers are sent.
  private void upgrade(HttpServletRequest request, ByteTunnel tunnel) {
    ServletContextRequest jettyRequest = getServletContextRequest(request);
    Connection connection = jettyRequest.getConnectionMetaData().getConnection();
    Executor threads = jettyRequest.getComponents().getExecutor();
    LongRunningRequest registered = shutdown.register(tunnel::close);
    jettyRequest.setAttribute(
        HttpStream.UPGRADE_CONNECTION_ATTRIBUTE,
        new TunnelConnection(
            connection.getEndPoint(), threads, tunnel, stallTimeout, registered::close));
    Request.addCompletionListener(
        jettyRequest,
        failure -> {
          if (failure != null) {
            tunnel.close();
            registered.close();
          }
        });
  }

  /// Tracks a response without Jetty's idle timeout, since a watch may be silent for any length of
  /// time.
  private ClientWait trackWithoutIdleTimeout(HttpServletRequest request) {
    ServletContextRequest jettyRequest = getServletContextRequest(request);
    jettyRequest.addIdleTimeoutListener(_ -> false);
    return timeouts.track(jettyRequest);
  }

  /// Aborts the response. If the caller returned or threw an exception instead, the response would
  /// end as if it were complete.
  private static void abort(HttpServletRequest request, Throwable cause) {
    getServletContextRequest(request).getServletChannel().abort(cause);
  }
}
