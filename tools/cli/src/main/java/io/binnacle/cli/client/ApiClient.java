package io.binnacle.cli.client;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.clients.http.CompleteResponse;
import io.binnacle.clients.http.OutboundException;
import io.binnacle.clients.http.PersistentClient;
import io.binnacle.clients.http.StreamedResponse;
import io.binnacle.files.kubeconfig.KubeconfigFiles;
import io.binnacle.kernel.exchange.Header;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.value.ObjectValue;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// A client of one API server, configured by a kubeconfig. Thread-safe.
///
/// The methods return an error response like any other, and throw only when there is no response.
/// [#stream] also throws for an error response.
public final class ApiClient implements AutoCloseable {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(60);
  private static final String TIMED_OUT = "request timed out";
  private static final String JSON = "application/json";
  private static final long MAX_RESPONSE_BYTES = 1 << 30;
  private static final Pattern HEADER_VALUE = Pattern.compile("[\\t -~\\x80-\\xff]*");
  private static final Pattern LOOPBACK =
      Pattern.compile("https://(localhost|127\\.[.\\d]+|\\[::1])([:/].*)?");

  private final Kubeconfig kubeconfig;
  private final PersistentClient http;

  private ApiClient(Kubeconfig kubeconfig) {
    this.kubeconfig = kubeconfig;
    // On loopback, a connection that is not refused at once is to a server that is merely busy.
    boolean isLoopback = LOOPBACK.matcher(kubeconfig.server()).matches();
    this.http = kubeconfig.newClient(isLoopback ? RESPONSE_TIMEOUT : CONNECT_TIMEOUT);
  }

  /// A client for the current context of a kubeconfig. It connects on the first request.
  ///
  /// @throws SpiException naming the file, when it is no valid kubeconfig
  public static ApiClient of(Path kubeconfig) throws SpiException {
    return new ApiClient(Kubeconfig.of(KubeconfigFiles.read(kubeconfig)));
  }

  /// A client for the current context of files that have been read.
  public static ApiClient of(KubeconfigFiles files) throws SpiException {
    return new ApiClient(Kubeconfig.of(files));
  }

  /// As [#of(Path)], for the kubeconfig in a data directory, which may belong to another user.
  ///
  /// @throws SpiException also if its credentials come from a program or another file
  public static ApiClient ofGenerated(Path kubeconfig) throws SpiException {
    return new ApiClient(Kubeconfig.of(KubeconfigFiles.readGenerated(kubeconfig)));
  }

  /// A client without credentials.
  ///
  /// @param server the URL
  /// @param ca the only trusted CA, as PEM
  public static ApiClient withoutCredentials(String server, String ca) throws SpiException {
    return new ApiClient(Kubeconfig.withoutCredentials(server, ca));
  }

  /// Returns a client with the same credentials for another server of the cluster. The caller
  /// closes both.
  public ApiClient at(String server) {
    return new ApiClient(kubeconfig.at(server));
  }

  /// Percent-encodes text for a URL or a header.
  public static String escaped(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  /// Percent-encodes the segments of a path.
  public static String escapedPath(String path) {
    return escaped(path).replace("%2F", "/");
  }

  /// The trusted CA as PEM; empty when the Java runtime's CAs, or all servers, are trusted.
  public Optional<String> ca() {
    return kubeconfig.ca();
  }

  /// The namespace of the kubeconfig's context.
  public String namespace() {
    return kubeconfig.namespace();
  }

  /// The name of the kubeconfig's context; empty for a client without a kubeconfig.
  public Optional<String> context() {
    return kubeconfig.context();
  }

  /// The server's URL.
  public String server() {
    return kubeconfig.server();
  }

  /// @param path with its query, beginning with a slash
  public ApiResponse get(String path) throws ClientException {
    return get(path, JSON);
  }

  /// As [#get(String)], with another `Accept` header.
  public ApiResponse get(String path, String accept) throws ClientException {
    return sendForText("GET", path, Map.of("Accept", accept), "");
  }

  /// Sends any request, and streams the response, whose body the caller closes. The time limit only
  /// applies to the response's headers.
  ///
  /// @param path with its query, beginning with a slash
  public StreamedResponse exchange(
      String method, String path, Map<String, String> headers, byte[] body) throws ClientException {
    Deadline deadline = Deadline.after(RESPONSE_TIMEOUT);
    try {
      return http.stream(method, target(path), headers(headers), body, deadline);
    } catch (OutboundException e) {
      throw unreachable(deadline.passed() ? TIMED_OUT : reason(e), e);
    }
  }

  /// @param path with its query, beginning with a slash
  public ApiResponse post(String path, ObjectValue body) throws ClientException {
    return send("POST", path, JSON, JsonWriter.text(body));
  }

  /// Requests an action that has no parameters in its body.
  public ApiResponse post(String path) throws ClientException {
    return post(path, ObjectValue.empty());
  }

  /// @param path with its query, beginning with a slash
  public ApiResponse delete(String path) throws ClientException {
    return sendForText("DELETE", path, Map.of(), "");
  }

  /// @param path with its query, beginning with a slash
  /// @param contentType the format of the body
  public ApiResponse send(String method, String path, String contentType, String body)
      throws ClientException {
    return sendForText(method, path, Map.of("Content-Type", contentType), body);
  }

  /// Streams the body of a response of any length; the caller closes it. The time limit only
  /// applies to the response's headers.
  ///
  /// @param path with its query, beginning with a slash
  /// @throws ClientException with the server's message when the request failed
  public InputStream stream(String path) throws ClientException {
    StreamedResponse response = exchange("GET", path, Map.of(), new byte[0]);
    if (response.status() / 100 == 2) {
      return response.body();
    }
    try (InputStream body = response.body()) {
      throw new ClientException(
          new ApiResponse(
                  response.status(), new String(body.readAllBytes(), StandardCharsets.UTF_8))
              .message());
    } catch (IOException e) {
      throw unreachable(String.valueOf(e.getMessage()), e);
    }
  }

  private ApiResponse sendForText(
      String method, String path, Map<String, String> headers, String body) throws ClientException {
    Deadline deadline = Deadline.after(RESPONSE_TIMEOUT);
    byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
    try {
      CompleteResponse response =
          http.send(method, target(path), headers(headers), bytes, MAX_RESPONSE_BYTES, deadline);
      return new ApiResponse(
          response.status(), new String(response.body(), StandardCharsets.UTF_8));
    } catch (OutboundException e) {
      throw unreachable(deadline.passed() ? TIMED_OUT : reason(e), e);
    }
  }

  /// The server's URL can have a path too.
  ///
  /// @throws IllegalArgumentException if the path has characters that must be escaped
  private String target(String path) {
    URI url = URI.create(URI.create(kubeconfig.server() + path).toASCIIString());
    return url.getRawPath() + (url.getRawQuery() == null ? "" : "?" + url.getRawQuery());
  }

  private List<Header> headers(Map<String, String> own) throws ClientException {
    Map<String, String> named = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    named.putAll(Map.of("Accept", JSON, "User-Agent", "binnacle"));
    named.putAll(own);
    List<Header> headers = new ArrayList<>();
    named.forEach((name, value) -> headers.add(new Header(name, value)));
    for (RequestCredentials.Header credential : credentials()) {
      if (!HEADER_VALUE.matcher(credential.value()).matches()) {
        throw new ClientException(
            kubeconfig.server()
                + ": the kubeconfig's credentials contain characters that are not allowed in an"
                + " HTTP header");
      }
      if (!named.containsKey(credential.name())) {
        headers.add(new Header(credential.name(), credential.value()));
      }
    }
    return headers;
  }

  private List<RequestCredentials.Header> credentials() throws ClientException {
    try {
      return kubeconfig.credentials().headers();
    } catch (SpiException e) {
      throw new ClientException(String.valueOf(e.getMessage()), e);
    }
  }

  private ClientException unreachable(String reason, Exception cause) {
    return new ClientException("cannot connect to " + kubeconfig.server() + ": " + reason, cause);
  }

  /// Returns the cause without the request's URL.
  private String reason(OutboundException failure) {
    String reason = failure.message();
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof UnknownHostException) {
        return "cannot resolve the host name";
      }
      if (cause instanceof ConnectException) {
        return String.valueOf(cause.getMessage()).toLowerCase(Locale.ROOT)
            + (kubeconfig.proxy().isPresent()
                ? ". Is the proxy running?"
                : ". Is the server running?");
      }
      if (cause instanceof OutboundException inner) {
        reason = inner.message();
      }
    }
    return reason;
  }

  @Override
  public void close() {
    http.closeIdle();
  }
}
