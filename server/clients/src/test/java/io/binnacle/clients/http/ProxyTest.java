package io.binnacle.clients.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.InputStreamReader;
import java.io.BufferedReader;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.kernel.exchange.ByteTunnel;
import io.binnacle.kernel.exchange.ClientConnection;
import io.binnacle.kernel.exchange.Header;
import io.binnacle.kernel.exchange.Headers;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.RequestBody;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.testing.ReservedPorts;
import io.binnacle.tls.OutboundTls;
import io.binnacle.tls.TestBackendTls;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Requests passed on to a backend that says whatever the test has it say.
@Timeout(60)
class ProxyTest {
  private final CompletableFuture<String> asked = new CompletableFuture<>();
  private final CompletableFuture<Boolean> hungUp = new CompletableFuture<>();
  private ServerSocket backend;
  private Proxy proxy;

  @BeforeEach
  void listen() throws Exception {
    backend = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
    proxy = new Proxy(TestBackendTls.get(), Dialer.DIRECT);
  }

  @AfterEach
  void close() throws Exception {
    backend.close();
  }

  /// Answers one request by that text, then waits for the proxy to hang up, or hangs up itself.
  private void answer(String text, boolean hangUp) {
    Thread.ofVirtual()
        .start(
            () -> {
              try (Socket socket = backend.accept()) {
                InputStream in = socket.getInputStream();
                ByteArrayOutputStream head = new ByteArrayOutputStream();
                String all = "";
                while (!ended(all)) {
                  head.write(in.read());
                  all = head.toString(StandardCharsets.ISO_8859_1);
                }
                asked.complete(all);
                socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
                if (!hangUp) {
                  hungUp.complete(in.read() < 0);
                }
              } catch (IOException e) {
                hungUp.complete(true);
              }
            });
  }

  private static boolean ended(String request) {
    return request.contains("Transfer-Encoding")
        ? request.endsWith("0\r\n\r\n")
        : request.endsWith("\r\n\r\n");
  }

  private Destination there() {
    return new Destination(
        false, "127.0.0.1", backend.getLocalPort(), OutboundTls.Backend.WORKLOAD);
  }

  /// One who leaves when he is told to.
  private static final class Leaver implements ClientConnection {
    private final List<Runnable> actions = new ArrayList<>();

    @Override
    public String host() {
      return "api.example:6443";
    }

    @Override
    public synchronized void onDisconnect(Runnable action) {
      actions.add(action);
    }

    synchronized void leave() {
      actions.forEach(Runnable::run);
    }
  }

  private static RawRequest request(
      String method,
      String path,
      Map<String, List<String>> headers,
      byte[] body,
      ClientConnection client)
      throws IOException {
    return new RawRequest(
        method,
        path,
        Query.none(),
        new Headers(headers),
        new RequestBody() {
          @Override
          public byte[] read() {
            throw new AssertionError("bodies that are passed on are of any length");
          }

          @Override
          public InputStream stream() {
            return new ByteArrayInputStream(body);
          }
        },
        InetAddress.getByName("10.1.2.3"),
        List.of(),
        client);
  }

  private static RawRequest get(Map<String, List<String>> headers) throws IOException {
    return request("GET", "/pods/p/proxy/x", headers, new byte[0], new Leaver());
  }

  private static String body(Response response) throws InterruptedException {
    StringBuilder body = new StringBuilder();
    try (var frames = ((Response.Proxied) response).body()) {
      for (List<byte[]> next = frames.next(); !next.isEmpty(); next = frames.next()) {
        next.forEach(frame -> body.append(new String(frame, StandardCharsets.ISO_8859_1)));
      }
    }
    return body.toString();
  }

  @Test
  void doesNotForwardClientCredentials() throws Exception {
    answer("HTTP/1.1 204 No Content\r\n\r\n", false);
    Map<String, List<String>> headers = new HashMap<>();
    headers.put("Authorization", List.of("Bearer secret"));
    headers.put("Impersonate-User", List.of("somebody"));
    headers.put("Impersonate-Extra-Scopes", List.of("secret"));
    headers.put("X-Remote-User", List.of("secret"));
    headers.put("X-Remote-Extra-Scopes", List.of("secret"));
    headers.put(
        "Sec-WebSocket-Protocol",
        List.of("base64url.bearer.authorization.k8s.io.c2VjcmV0, v4.channel.k8s.io"));
    headers.put("Connection", List.of("keep-alive, X-Hop"));
    headers.put("X-Hop", List.of("secret"));
    headers.put("X-Forwarded-For", List.of("10.9.9.9"));
    headers.put("X-Kept", List.of("one", "two"));
    Response response = proxy.forward(get(headers), there(), "/x");
    assertThat(response.status()).isEqualTo(204);
    assertThat(asked.get(60, TimeUnit.SECONDS))
        .startsWith("GET /x HTTP/1.1\r\nHost: api.example:6443\r\n")
        .doesNotContainIgnoringCase(
            "secret", "c2Vjc", "impersonate", "x-remote", "authorization", "hop")
        .contains(
            "Sec-Websocket-Protocol: v4.channel.k8s.io\r\n",
            "X-Kept: one\r\nX-Kept: two\r\n",
            "X-Forwarded-For: 10.9.9.9, 10.1.2.3\r\n",
            "X-Forwarded-Uri: /pods/p/proxy/x\r\n");
  }

  @Test
  void dropsBackendSpecificResponseHeaders() throws Exception {
    answer(
        "HTTP/1.1 200 Fine\r\nConnection: close, X-Mine\r\nX-Mine: 1\r\nKeep-Alive: 1\r\n"
            + "Access-Control-Allow-Origin: *\r\nX-Kept: 1\r\nContent-Type: a/b\r\n\r\nto the end",
        true);
    Response response = proxy.forward(get(Map.of()), there(), "/x");
    assertThat(response.contentType()).isEqualTo("a/b");
    assertThat(response.headers()).containsExactly(new Header("X-Kept", "1"));
    assertThat(body(response)).isEqualTo("to the end");
  }

  @Test
  void aBodyOfUnknownLengthIsSentInChunks() throws Exception {
    answer("HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok", false);
    Response response =
        proxy.forward(
            request("POST", "/x", Map.of(), new byte[100_000], new Leaver()), there(), "/x");
    assertThat(body(response)).isEqualTo("ok");
    assertThat(asked.get(60, TimeUnit.SECONDS))
        .contains("Transfer-Encoding: chunked\r\n\r\n1\r\n")
        .doesNotContain("Content-Length");
    assertThat(hungUp.get(60, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void decodesChunkedResponse() throws Exception {
    answer(
        String.join(
            "\r\n",
            List.of(
                "HTTP/1.1 100 Continue",
                "",
                "HTTP/1.1 200 OK",
                "Transfer-Encoding: chunked",
                "",
                "3;x=y",
                "abc",
                "A",
                "0123456789",
                "0",
                "Trailer: 1",
                "",
                "")),
        false);
    Response response = proxy.forward(get(Map.of()), there(), "/x");
    assertThat(body(response)).isEqualTo("abc0123456789");
    assertThat(response.headers()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "HTTP/1.1 200 OK\r\nContent-Length: 10\r\n\r\nshort",
        "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n5\r\nshort",
        "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n5\r\nshort\r\n",
        "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n5\r\nshort\r\nxyz\r\n\r\n"
      })
  void truncatedResponseFails(String answer) throws Exception {
    answer(answer, true);
    Response response = proxy.forward(get(Map.of()), there(), "/x");
    assertThatThrownBy(() -> body(response)).isInstanceOf(UncheckedIOException.class);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "/there/x?y=1#z | /pods/p/proxy/there/x?y=1#z",
        "http://BACKEND/there/ | /pods/p/proxy/there/",
        "http://api.example:6443/there | http://api.example:6443/pods/p/proxy/there",
        "http://elsewhere/there | http://elsewhere/there",
        "beside | beside",
        "/pods/p/proxy/there | /pods/p/proxy/there",
        "//api.example:6443/there | //api.example:6443/pods/p/proxy/there",
        "/a b | /pods/p/proxy/a%20b",
        "/a%zz | /a%zz"
      })
  void rewritesRedirects(String location, String expected) throws Exception {
    String told = location.replace("BACKEND", there().authority());
    answer("HTTP/1.1 302 Found\r\nLocation: " + told + "\r\nContent-Length: 0\r\n\r\n", false);
    Response response = proxy.forward(get(Map.of()), there(), "/x");
    assertThat(response.headers()).contains(new Header("Location", expected));
    body(response);
  }

  private static final String PAGE = "<a href=\"/rewriteme\">test</a>";
  private static final String REWRITTEN = "<a href=\"/pods/p/proxy/rewriteme\">test</a>";

  private Response forwardPage(String header, String content) throws IOException {
    String length = "Content-Length: " + content.length();
    answer(String.join("\r\n", "HTTP/1.1 200 OK", header, length, "", content), false);
    return proxy.forward(get(Map.of()), there(), "/x");
  }

  @ParameterizedTest
  @ValueSource(strings = {"text/html", "text/html ; charset=utf-8"})
  void rewritesHtmlLinks(String type) throws Exception {
    Response response = forwardPage("Content-Type: " + type, PAGE);
    assertThat(response.contentType()).isEqualTo(type);
    assertThat(response.headers()).as("the length has changed").isEmpty();
    assertThat(body(response)).isEqualTo(REWRITTEN);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Content-Type: text/plain",
        "Content-Type: application/xhtml+xml",
        "Content-Type: text/html\r\nContent-Encoding: br",
        "Content-Type: text/html\r\nLocation: /there"
      })
  void otherBodiesAreUnchanged(String header) throws Exception {
    Response response = forwardPage(header, PAGE);
    assertThat(response.headers()).contains(new Header("Content-Length", "" + PAGE.length()));
    assertThat(body(response)).isEqualTo(PAGE);
  }

  @ParameterizedTest
  @CsvSource({"gzip,false", "deflate,true", "deflate,false"})
  void compressedPagesKeepTheirEncoding(String encoding, boolean isRaw) throws Exception {
    boolean isGzip = encoding.equals("gzip");
    ByteArrayOutputStream page = new ByteArrayOutputStream();
    try (OutputStream out =
        isGzip
            ? new GZIPOutputStream(page)
            : new DeflaterOutputStream(page, new Deflater(Deflater.BEST_SPEED, isRaw))) {
      out.write(PAGE.repeat(5_000).getBytes(StandardCharsets.US_ASCII));
    }
    Response response =
        forwardPage(
            "Content-Type: text/html\r\nContent-Encoding: " + encoding,
            page.toString(StandardCharsets.ISO_8859_1));
    assertThat(response.headers()).containsExactly(new Header("Content-Encoding", encoding));
    InputStream received =
        new ByteArrayInputStream(body(response).getBytes(StandardCharsets.ISO_8859_1));
    try (InputStream in =
        isGzip
            ? new GZIPInputStream(received)
            : new InflaterInputStream(received, new Inflater(isRaw))) {
      assertThat(in).hasContent(REWRITTEN.repeat(5_000));
    }
  }

  @Test
  void aCompressedPageMayHaveNoBody() throws Exception {
    assertThat(body(forwardPage("Content-Type: text/html\r\nContent-Encoding: gzip", "")))
        .isEmpty();
  }

  @Test
  void aCorruptPageIsAborted() throws Exception {
    Response response = forwardPage("Content-Type: text/html\r\nContent-Encoding: gzip", PAGE);
    assertThatThrownBy(() -> body(response)).isInstanceOf(UncheckedIOException.class);
  }

  private static final Map<String, List<String>> LEAVING =
      Map.of("Connection", List.of("Upgrade"), "Upgrade", List.of("echo"));

  @Test
  void tunnelForwardsBytesUntilBackendCloses() throws Exception {
    answer("HTTP/1.1 101 Switching Protocols\r\nUpgrade: echo\r\n\r\nfirst", true);
    Response.Upgrade switched = (Response.Upgrade) proxy.tunnel(get(LEAVING), there(), "/x", "a=b");
    assertThat(switched.headers()).containsExactly(new Header("Upgrade", "echo"));
    assertThat(asked.get(60, TimeUnit.SECONDS))
        .startsWith("GET /x?a=b HTTP/1.1\r\n")
        .contains("Connection: Upgrade\r\n", "Upgrade: echo\r\n");
    ByteArrayOutputStream toClient = new ByteArrayOutputStream();
    switched.tunnel().copyToClient(toClient);
    assertThat(toClient.toString(StandardCharsets.US_ASCII)).isEqualTo("first");
  }

  @Test
  void aTunnelOutlivesAFailedWriteToABackendThatHasClosed() throws Exception {
    answer("HTTP/1.1 101 Switching Protocols\r\nUpgrade: echo\r\n\r\nlast", true);
    try (ByteTunnel tunnel =
        ((Response.Upgrade) proxy.tunnel(get(LEAVING), there(), "/x", "")).tunnel()) {
      InputStream fromClient = new ByteArrayInputStream(new byte[16 << 20]);
      tunnel.copyFromClient(fromClient);
      assertThat(fromClient.available()).isZero();
      ByteArrayOutputStream toClient = new ByteArrayOutputStream();
      // The operating system may report the reset again after the last bytes.
      var _ = catchThrowable(() -> tunnel.copyToClient(toClient));
      assertThat(toClient.toString(StandardCharsets.US_ASCII)).isEqualTo("last");
    }
  }

  @Test
  void theEndOfTheClientsInputOnlyHalfClosesTheBackend() throws Exception {
    answer("HTTP/1.1 101 Switching Protocols\r\nUpgrade: echo\r\n\r\nlast", false);
    try (ByteTunnel tunnel =
        ((Response.Upgrade) proxy.tunnel(get(LEAVING), there(), "/x", "")).tunnel()) {
      FutureTask<Boolean> input =
          new FutureTask<>(
              () -> {
                tunnel.copyFromClient(InputStream.nullInputStream());
                return true;
              });
      Thread.ofVirtual().start(input);
      assertThat(hungUp.get(60, TimeUnit.SECONDS)).isTrue();
      assertThat(input).isNotDone();
      ByteArrayOutputStream toClient = new ByteArrayOutputStream();
      tunnel.copyToClient(toClient);
      assertThat(toClient.toString(StandardCharsets.US_ASCII)).isEqualTo("last");
      assertThat(input.get(60, TimeUnit.SECONDS)).isTrue();
    }
  }

  @Test
  void closingTunnelDisconnectsBackend() throws Exception {
    answer("HTTP/1.1 101 Switching Protocols\r\nUpgrade: echo\r\n\r\n", false);
    ByteTunnel tunnel = ((Response.Upgrade) proxy.tunnel(get(LEAVING), there(), "/x", "")).tunnel();
    tunnel.close();
    assertThat(hungUp.get(60, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void rejectsInvalidUpgradeResponse() throws Exception {
    answer("HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n", false);
    assertThatThrownBy(() -> proxy.tunnel(get(LEAVING), there(), "/x", ""))
        .isInstanceOfSatisfying(
            ApiException.class, e -> assertThat(e.status().code()).isEqualTo(500))
        .hasMessage("invalid upgrade response: status code 200");
    assertThat(hungUp.get(60, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void forwardsRejectionOfUpgrade() throws Exception {
    answer("HTTP/1.1 403 Forbidden\r\nContent-Length: 2\r\n\r\nno", false);
    Response response = proxy.tunnel(get(LEAVING), there(), "/x", "");
    assertThat(response.status()).isEqualTo(403);
    assertThat(body(response)).isEqualTo("no");
  }

  @Test
  void clientDisconnectCancelsRequestToHangingBackend() throws Exception {
    answer("", false);
    Leaver client = new Leaver();
    Thread.ofVirtual().start(() -> leaveOnceAsked(client));
    assertThatThrownBy(
            () -> proxy.forward(request("GET", "/x", Map.of(), new byte[0], client), there(), "/x"))
        .isInstanceOf(ApiException.class);
    assertThat(hungUp.get(60, TimeUnit.SECONDS)).isTrue();
  }

  private void leaveOnceAsked(Leaver client) {
    asked.join();
    client.leave();
  }

  @Test
  void ownRequestsShareAConnectionOnlyIfTheyVerifyTheBackendAlike() throws Exception {
    Thread.ofVirtual().start(this::answerWithConnectionNumbers);
    Destination kubelet =
        new Destination(false, there().host(), there().port(), OutboundTls.Backend.KUBELET);

    assertThat(List.of(log(kubelet), log(kubelet), log(there()), log(kubelet)))
        .containsExactly("1", "1", "2", "1");

    // The rest of an abandoned response must not pass for the next one.
    proxy.get(get(Map.of()), kubelet, "/x", "", Duration.ofMinutes(1)).close();
    assertThat(log(kubelet)).isEqualTo("3");
  }

  private String log(Destination destination) throws Exception {
    Leaver client = new Leaver();
    try (PooledResponse log =
        proxy.get(
            request("GET", "/x", Map.of(), new byte[0], client),
            destination,
            "/x",
            "",
            Duration.ofMinutes(1))) {
      String text = new String(log.next().getFirst(), StandardCharsets.UTF_8);
      assertThat(log.next()).isEmpty();
      client.leave();
      return text;
    }
  }

  private void answerWithConnectionNumbers() {
    try {
      for (int number = 1; ; number++) {
        Socket socket = backend.accept();
        String response = "HTTP/1.1 200 OK\r\nContent-Length: 1\r\n\r\n" + number;
        Thread.ofVirtual().start(() -> answerEach(socket, response));
      }
    } catch (IOException closed) {
      // The test has ended.
    }
  }

  private static void answerEach(Socket socket, String response) {
    try (socket;
        BufferedReader in =
            new BufferedReader(
                new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))) {
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        if (line.isEmpty()) {
          socket.getOutputStream().write(response.getBytes(StandardCharsets.UTF_8));
        }
      }
    } catch (IOException closed) {
      // The proxy has hung up.
    }
  }

  @Test
  void timesOutWhenBackendHangs() throws Exception {
    answer("", false);
    assertThatThrownBy(() -> proxy.get(get(Map.of()), there(), "/x", "", Duration.ofMillis(200)))
        .hasMessage("net/http: timeout awaiting response headers");
    assertThat(hungUp.get(60, TimeUnit.SECONDS)).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "'' | EOF",
        "SSH-2.0-OpenSSH | malformed HTTP response \"SSH-2.0-OpenSSH\"",
        "HTTP/1.1 999 | malformed HTTP response \"HTTP/1.1 999\""
      })
  void reportsMalformedHttpResponse(String line, String words) throws Exception {
    answer(line.isEmpty() ? "" : line + "\r\n", true);
    assertThatThrownBy(() -> proxy.forward(get(Map.of()), there(), "/x"))
        .isInstanceOfSatisfying(
            ApiException.class, e -> assertThat(e.status().code()).isEqualTo(503))
        .hasMessage("error trying to reach service: " + words);
  }

  @Test
  void errorMessagesMatchGo() throws Exception {
    Destination nobody =
        new Destination(false, "127.0.0.1", ReservedPorts.next(), OutboundTls.Backend.WORKLOAD);
    String refused = "dial tcp " + nobody.authority() + ": connect: connection refused";
    assertThatThrownBy(() -> proxy.forward(get(Map.of()), nobody, "/x"))
        .hasMessage("error trying to reach service: " + refused);
    assertThatThrownBy(() -> proxy.tunnel(get(LEAVING), nobody, "/x", ""))
        .hasMessage("error dialing backend: " + refused);
    Destination unknown =
        new Destination(true, "nowhere.invalid", 443, OutboundTls.Backend.WORKLOAD);
    assertThatThrownBy(() -> proxy.forward(get(Map.of()), unknown, "/x"))
        .hasMessage(
            "error trying to reach service: dial tcp: lookup nowhere.invalid: no such host");
  }

  @ParameterizedTest
  @CsvSource({"'',''", "/,/", "/a,/a", "/a/,/a/", "/a//b/./../c,/a/c", "/../..,/", "/../a/,/a/"})
  void pathsAreCleaned(String path, String cleaned) {
    assertThat(UrlPath.clean(path)).isEqualTo(cleaned);
  }

  @ParameterizedTest
  @CsvSource({
    "/a:b@c=d+e&f$g,/a:b@c=d+e&f$g",
    "/a b?c#d%e,/a%20b%3Fc%23d%25e",
    "/\u00e4!*'(,/%C3%A4%21%2A%27%28"
  })
  void pathsAreEscaped(String path, String escaped) {
    assertThat(UrlPath.escape(path)).isEqualTo(escaped);
  }
}
