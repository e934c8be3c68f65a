package io.binnacle.httpserver;

import java.time.Duration;

/// The timeouts of the HTTP server.
///
/// @param headers the time limit for the TLS handshake, and for the headers of an HTTP/1.1 request
/// @param idle how long a connection may wait for its next request
/// @param request how long a request may take, from its start until the client has read the
///   response; watches and proxied responses are exempt
/// @param stalled how long a client may stop reading a watch or another long response
/// @param linger how long a stopping server leaves idle connections open, so that clients can read
///   the last responses: HTTP/2 clients drop what they have not read when a connection closes
public record HttpTimeouts(
    Duration headers, Duration idle, Duration request, Duration stalled, Duration linger) {

  /// The timeouts of a server with the default linger time.
  public HttpTimeouts(Duration headers, Duration idle, Duration request, Duration stalled) {
    this(headers, idle, request, stalled, Duration.ofMillis(250));
  }

  /// kube-apiserver's timeouts, except `stalled`: kube-apiserver never closes a watch that the
  /// client does not read.
  public static HttpTimeouts defaults() {
    return new HttpTimeouts(
        Duration.ofSeconds(32),
        Duration.ofSeconds(90),
        Duration.ofSeconds(60),
        Duration.ofMinutes(5));
  }

  /// Returns the same timeouts for a server that stops without waiting for idle connections.
  public HttpTimeouts withoutLinger() {
    // For Jetty, zero means forever.
    return new HttpTimeouts(headers, idle, request, stalled, Duration.ofMillis(1));
  }
}
