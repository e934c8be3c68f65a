package io.binnacle.kernel.exchange;

import java.net.InetAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// An HTTP request before authentication, as the client sent it.
///
/// @param method in upper case
/// @param path the decoded path; authorization and routing both use this one form
/// @param query the decoded parameters
/// @param headers the headers
/// @param body the body
/// @param remoteAddress the address of the client, or of the last proxy before the server
/// @param clientCertificates the certificate chain of the TLS handshake, the client's own first.
///   Not verified, except that the client has the private key; empty when it sent none
/// @param client the connection that waits for the response
public record RawRequest(
    String method,
    String path,
    Query query,
    Headers headers,
    RequestBody body,
    InetAddress remoteAddress,
    List<X509Certificate> clientCertificates,
    ClientConnection client) {
  /// The user agent of requests that the server makes to itself: that of kube-apiserver, since
  /// `managedFields` shows it.
  public static final String SERVER_USER_AGENT = "kube-apiserver";

  public RawRequest {
    clientCertificates = List.copyOf(clientCertificates);
  }

  /// A request whose client stays connected until it is answered.
  public RawRequest(
      String method,
      String path,
      Query query,
      Headers headers,
      RequestBody body,
      InetAddress remoteAddress,
      List<X509Certificate> clientCertificates) {
    this(
        method,
        path,
        query,
        headers,
        body,
        remoteAddress,
        clientCertificates,
        ClientConnection.permanent());
  }

  /// Returns this request with other headers.
  public RawRequest withHeaders(Headers newHeaders) {
    return new RawRequest(
        method, path, query, newHeaders, body, remoteAddress, clientCertificates, client);
  }

  /// Returns the decoded path of a URL, which authorization and routing use. A path that cannot be
  /// decoded is used literally: no resource has such a path.
  public static String decodePath(String rawPath) {
    if (rawPath.indexOf('%') < 0) {
      return rawPath;
    }
    try {
      // The decoder is made for forms, where `+` stands for a space.
      return URLDecoder.decode(rawPath.replace("+", "%2B"), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException malformed) {
      return rawPath;
    }
  }

  /// A request that the server makes to itself, to be answered in JSON.
  public static RawRequest loopback(
      String method, String path, Query query, String contentType, RequestBody body) {
    return loopback(method, path, query, contentType, body, SERVER_USER_AGENT);
  }

  /// A request that a controller in the server makes, to be answered in JSON.
  public static RawRequest loopback(
      String method,
      String path,
      Query query,
      String contentType,
      RequestBody body,
      String userAgent) {
    return loopback(method, path, query, contentType, body, userAgent, "application/json");
  }

  /// A request that a controller in the server makes, with its own `Accept` header.
  public static RawRequest loopback(
      String method,
      String path,
      Query query,
      String contentType,
      RequestBody body,
      String userAgent,
      String accept) {
    return new RawRequest(
        method,
        path,
        query,
        new Headers(
            Map.of(
                "content-type", List.of(contentType),
                "accept", List.of(accept),
                "user-agent", List.of(userAgent))),
        body,
        InetAddress.getLoopbackAddress(),
        List.of());
  }

  /// Returns this request with one value for a query parameter.
  public RawRequest withParameter(String name, String value) {
    Map<String, List<String>> parameters = new HashMap<>(query.byName());
    parameters.put(name, List.of(value));
    return new RawRequest(
        method, path, new Query(parameters), headers, body, remoteAddress, clientCertificates);
  }
}
