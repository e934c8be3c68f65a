package io.binnacle.controllers.hollownode.https;

import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.io.EndPoint.SslSessionData;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.util.Fields;

/// The method, URL, headers and client certificates of an HTTP request. Unlike Jetty's request, it
/// stays valid after the upgrade to a WebSocket. Immutable.
public final class HttpRequest {
  private final String method;
  private final String path;
  private final Fields query;
  private final HttpFields headers;
  private final List<X509Certificate> certificates;

  HttpRequest(Request request) {
    method = request.getMethod();
    path = request.getHttpURI().getDecodedPath();
    query = Request.extractQueryParameters(request);
    headers = request.getHeaders().asImmutable();
    certificates =
        request.getAttribute(SslSessionData.ATTRIBUTE) instanceof SslSessionData tls
                && tls.peerCertificates() != null
            ? List.of(tls.peerCertificates())
            : List.of();
  }

  public String method() {
    return method;
  }

  /// Returns the decoded path, without the query.
  public String path() {
    return path;
  }

  /// Returns the client's certificate chain, its own certificate first. It is not verified yet.
  public List<X509Certificate> certificates() {
    return certificates;
  }

  /// Returns the value of a header. The values of a repeated header are joined with commas.
  public Optional<String> header(String name) {
    List<String> values = headers.getValuesList(name);
    return values.isEmpty() ? Optional.empty() : Optional.of(String.join(",", values));
  }

  /// Returns the first supported WebSocket protocol that the client offers; empty if there is none,
  /// or the request is not for a WebSocket.
  public Optional<String> webSocketProtocol(List<String> supported) {
    List<String> offered =
        Stream.of(header("sec-websocket-protocol").orElse("").split(","))
            .map(String::strip)
            .toList();
    return header("upgrade")
        .filter("websocket"::equalsIgnoreCase)
        .flatMap(_ -> supported.stream().filter(offered::contains).findFirst());
  }

  /// Returns the values of a parameter of the query.
  public List<String> parameters(String name) {
    return query.getValuesOrEmpty(name);
  }

  /// Returns the first value of a parameter; empty if there is none or it is empty.
  public Optional<String> parameter(String name) {
    return parameters(name).stream().findFirst().filter(value -> !value.isEmpty());
  }

  /// Whether a parameter is set, as Kubernetes reads them: `1` or `true`.
  public boolean flag(String name) {
    return parameter(name).filter(value -> value.equals("1") || value.equals("true")).isPresent();
  }
}
