package io.binnacle.kernel.exchange;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.error.FailureSource;
import io.binnacle.spi.value.Value;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// The response to a request. Immutable, except for a body that is still being produced.
public sealed interface Response {

  int status();

  String contentType();

  List<Header> headers();

  /// Returns the response with further headers.
  Response withHeaders(List<Header> more);

  /// Returns a successful response with a JSON document.
  static Content json(Value document) {
    return new Content(200, "application/json", JsonWriter.write(document));
  }

  /// Returns the response of Go's HTTP router to an unknown path.
  static Content pageNotFound() {
    return new Content(
        404,
        "text/plain; charset=utf-8",
        List.of(new Header("X-Content-Type-Options", "nosniff")),
        List.of("404 page not found\n".getBytes(StandardCharsets.UTF_8)));
  }

  /// Ends an HTTP/2 connection after the requests that are under way. HTTP/1.1 ignores it, and
  /// clients never see this header.
  Header END_HTTP2_CONNECTION = new Header("HTTP2-Connection", "close");

  /// A response whose body is complete.
  ///
  /// @param auditObject the API object that the audit log records for the response
  /// @param failureSource what has made the request fail
  record Content(
      int status,
      String contentType,
      List<Header> headers,
      ContentBody body,
      AuditObject auditObject,
      FailureSource failureSource)
      implements Response {
    public Content {
      headers = List.copyOf(headers);
    }

    public Content(
        int status,
        String contentType,
        List<Header> headers,
        ContentBody body,
        AuditObject auditObject) {
      this(status, contentType, headers, body, auditObject, FailureSource.NONE);
    }

    public Content(int status, String contentType, List<Header> headers, ContentBody body) {
      this(status, contentType, headers, body, AuditObject.NONE);
    }

    public Content(int status, String contentType, byte[] body) {
      this(status, contentType, List.of(), List.of(body));
    }

    /// @param chunks the body, in pieces that may be shared with other responses and must not be
    ///   modified
    public Content(int status, String contentType, List<Header> headers, List<byte[]> chunks) {
      this(status, contentType, headers, new ContentBody.Chunks(chunks));
    }

    /// Returns the response with the API object that the audit log records for it.
    public Content withAuditObject(AuditObject object) {
      return new Content(status, contentType, headers, body, object, failureSource);
    }

    public Content withFailureSource(FailureSource source) {
      return new Content(status, contentType, headers, body, auditObject, source);
    }

    @Override
    public Content withHeaders(List<Header> more) {
      return new Content(
          status, contentType, join(headers, more), body, auditObject, failureSource);
    }
  }

  /// A response passed on from a backend while it arrives: proxied requests and the logs of pods.
  record Proxied(int status, String contentType, List<Header> headers, ProxiedBody body)
      implements Response {
    public Proxied {
      headers = List.copyOf(headers);
    }

    @Override
    public Proxied withHeaders(List<Header> more) {
      return new Proxied(status, contentType, join(headers, more), body);
    }
  }

  /// The response to a watch, which goes on until the watch or the client ends it.
  record Watch(int status, String contentType, List<Header> headers, WatchBody body)
      implements Response {
    public Watch {
      headers = List.copyOf(headers);
    }

    @Override
    public Watch withHeaders(List<Header> more) {
      return new Watch(status, contentType, join(headers, more), body);
    }
  }

  /// A response too large for memory, such as a backup: its body is written while it is produced. A
  /// failure aborts the connection, so that no client mistakes a partial body for a complete one.
  record LargeContent(int status, String contentType, List<Header> headers, BodyWriter body)
      implements Response {
    public LargeContent {
      headers = List.copyOf(headers);
    }

    @Override
    public LargeContent withHeaders(List<Header> more) {
      return new LargeContent(status, contentType, join(headers, more), body);
    }
  }

  /// The upgrade of an HTTP/1.1 connection to another protocol that the client requested.
  ///
  /// @param headers `Upgrade`, which names the protocol, and the headers that the protocol needs
  record Upgrade(List<Header> headers, ByteTunnel tunnel) implements Response {
    public Upgrade {
      headers = List.copyOf(headers);
    }

    @Override
    public int status() {
      return 101;
    }

    @Override
    public String contentType() {
      return "";
    }

    @Override
    public Upgrade withHeaders(List<Header> more) {
      return new Upgrade(join(headers, more), tunnel);
    }
  }

  private static List<Header> join(List<Header> first, List<Header> second) {
    List<Header> joined = new ArrayList<>(first);
    joined.addAll(second);
    return joined;
  }
}
