package io.binnacle.controllers.hollownode.kubelet;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;

/// Asks a kubelet as the API server does.
public final class KubeletClient implements AutoCloseable {
  private static final char[] NO_PASSWORD = new char[0];

  /// The channel that says which stream has ended.
  private static final int CLOSE = 255;

  private final HttpClient client;
  private final String address;

  private KubeletClient(int port, KeyManager[] keys) throws Exception {
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(keys, new TrustManager[] {new AnyServer()}, null);
    client = HttpClient.newBuilder().sslContext(tls).build();
    address = "127.0.0.1:" + port;
  }

  /// Returns a client without a certificate.
  public static KubeletClient anonymous(int port) throws Exception {
    return new KubeletClient(port, new KeyManager[0]);
  }

  /// @param pki the directory with the certificate and key of the API server for kubelets
  static KubeletClient of(int port, Path pki) throws Exception {
    Certificate certificate =
        CertificateFactory.getInstance("X.509")
            .generateCertificate(
                new ByteArrayInputStream(
                    Files.readAllBytes(pki.resolve("apiserver-kubelet-client.crt"))));
    String key =
        Files.readString(pki.resolve("apiserver-kubelet-client.key"))
            .replaceAll("-----[^-]+-----|\\s", "");
    PrivateKey privateKey =
        KeyFactory.getInstance("EC")
            .generatePrivate(new PKCS8EncodedKeySpec(Base64.getDecoder().decode(key)));
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, NO_PASSWORD);
    store.setKeyEntry("client", privateKey, NO_PASSWORD, new Certificate[] {certificate});
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(store, NO_PASSWORD);
    return new KubeletClient(port, keys.getKeyManagers());
  }

  /// @param headers names and values in turn
  public HttpResponse<String> get(String path, String... headers) throws Exception {
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("https://" + address + path));
    if (headers.length > 0) {
      request.headers(headers);
    }
    return client.send(request.build(), BodyHandlers.ofString());
  }

  /// Returns as soon as the response's headers have arrived.
  public HttpResponse<InputStream> follow(String path) throws Exception {
    return client.send(
        HttpRequest.newBuilder(URI.create("https://" + address + path)).build(),
        BodyHandlers.ofInputStream());
  }

  /// Runs a command in a container.
  ///
  /// @param input its whole standard input; empty for a command that reads none
  /// @return the messages of the channels in order, each with its channel
  String exec(String path, String input) throws Exception {
    Transcript transcript = new Transcript();
    WebSocket socket = connect(path, transcript);
    if (!input.isEmpty()) { // A command that reads nothing may have ended already.
      send(socket, 0, input.getBytes(StandardCharsets.UTF_8));
      send(socket, CLOSE, new byte[] {0});
    }
    return transcript.complete.get(60, TimeUnit.SECONDS);
  }

  /// Sends a request to the first forwarded port, and returns the messages as [#exec] does.
  String forward(String path, String request) throws Exception {
    Transcript transcript = new Transcript();
    send(connect(path, transcript), 0, request.getBytes(StandardCharsets.UTF_8));
    return transcript.complete.get(60, TimeUnit.SECONDS);
  }

  private WebSocket connect(String path, Transcript transcript) throws Exception {
    return client
        .newWebSocketBuilder()
        .subprotocols("v5.channel.k8s.io", "v4.channel.k8s.io")
        .buildAsync(URI.create("wss://" + address + path), transcript)
        .get(60, TimeUnit.SECONDS);
  }

  private static void send(WebSocket socket, int channel, byte[] content) throws Exception {
    ByteBuffer message =
        ByteBuffer.allocate(content.length + 1).put((byte) channel).put(content).flip();
    socket.sendBinary(message, /* last= */ true).get(60, TimeUnit.SECONDS);
  }

  /// Notes messages as `CHANNEL:TEXT`.
  private static final class Transcript implements WebSocket.Listener {
    private final StringBuilder text = new StringBuilder();
    private final CompletableFuture<String> complete = new CompletableFuture<>();

    @Override
    public CompletionStage<?> onBinary(WebSocket socket, ByteBuffer data, boolean last) {
      if (data.remaining() > 1) {
        text.append(data.get()).append(':').append(StandardCharsets.UTF_8.decode(data));
      }
      socket.request(1);
      return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletionStage<?> onClose(WebSocket socket, int code, String reason) {
      complete.complete(text.toString());
      return CompletableFuture.completedFuture(null);
    }

    @Override
    public void onError(WebSocket socket, Throwable error) {
      complete.completeExceptionally(error);
    }
  }

  @Override
  public void close() {
    client.shutdownNow();
  }

  /// The API server does not verify kubelets either, unless it is told to.
  private static final class AnyServer extends X509ExtendedTrustManager {
    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) {}

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) {}

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
