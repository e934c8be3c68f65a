package io.binnacle.transport.webhook;

import io.binnacle.apimachinery.address.GoUrl;
import io.binnacle.apimachinery.cache.LruMap;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.kernel.exchange.Header;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.spi.webhook.ClientTlsSettings;
import io.binnacle.spi.webhook.JsonClient;
import io.binnacle.transport.outbound.CompleteResponse;
import io.binnacle.transport.outbound.PersistentClient;
import io.binnacle.transport.outbound.TlsParameters;
import io.binnacle.transport.tls.ClientTls;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;

/// The [JsonClient] that plugins get. Thread-safe; blocks.
public final class HttpJsonClient implements JsonClient {
  /// A response often repeats the objects of its request, and may be this much longer than twice
  /// the request.
  private static final long ADDITIONAL_RESPONSE_BYTES = 16 << 20;

  private static final int MAX_CLIENTS = 20;
  private static final List<Header> HEADERS =
      List.of(new Header("User-Agent", "binnacle"), new Header("Content-Type", "application/json"));

  private final ClientTlsSettings settings;
  private final SSLSocketFactory sockets;

  /// The clients of the most recently called servers, by scheme and authority.
  private final Map<String, PersistentClient> clients =
      Collections.synchronizedMap(new LruMap<>(MAX_CLIENTS));

  private HttpJsonClient(ClientTlsSettings settings, SSLContext tls) {
    this.settings = settings;
    this.sockets = tls.getSocketFactory();
  }

  /// @throws SpiException if a certificate or the key cannot be used
  public static JsonClient of(ClientTlsSettings settings) throws SpiException {
    Optional<ClientTls.Credentials> credentials =
        settings.certificate().isEmpty()
            ? Optional.empty()
            : Optional.of(new ClientTls.Credentials(settings.certificate(), settings.key()));
    Optional<String> trusted = Optional.of(settings.caCertificates()).filter(pem -> !pem.isEmpty());
    return new HttpJsonClient(
        settings,
        settings.insecure()
            ? ClientTls.unverifiedContext(credentials)
            : ClientTls.context(trusted, credentials));
  }

  @Override
  public Response post(String url, Value body, Duration timeout) throws SpiException {
    GoUrl parsed = parse(url);
    WebhookClientConfig.Server server =
        WebhookClientConfig.of(ObjectValue.of("url", Value.of(url))).server();
    String path = parsed.escapedPath().isEmpty() ? "/" : parsed.escapedPath();
    byte[] request = JsonWriter.write(body);
    CompleteResponse response =
        clients
            .computeIfAbsent(
                parsed.scheme() + "://" + server.authority(), _ -> client(parsed.scheme(), server))
            .post(
                parsed.query().isEmpty() ? path : path + "?" + parsed.query(),
                HEADERS,
                request,
                ADDITIONAL_RESPONSE_BYTES + 2L * request.length,
                Deadline.after(timeout));
    return new Response(response.status(), Bytes.wrap(response.body()));
  }

  private static GoUrl parse(String url) throws WebhookException {
    GoUrl parsed;
    try {
      parsed = GoUrl.parse(url);
    } catch (GoUrl.Malformed e) {
      throw new WebhookException(String.valueOf(e.getMessage()), e);
    }
    String prefix = "Post \"" + url + "\": ";
    if (!parsed.scheme().equals("http") && !parsed.scheme().equals("https")) {
      throw new WebhookException(
          prefix + "unsupported protocol scheme \"" + parsed.scheme() + "\"");
    }
    if (parsed.host().isEmpty()) {
      throw new WebhookException(prefix + "http: no Host in request URL");
    }
    return parsed;
  }

  private PersistentClient client(String scheme, WebhookClientConfig.Server server) {
    String name = settings.serverName().isEmpty() ? server.host() : settings.serverName();
    return new PersistentClient(
        server.authority(),
        scheme.equals("https")
            ? Optional.of(new TlsParameters(sockets, name, !settings.insecure()))
            : Optional.empty(),
        () -> InetSocketAddress.createUnresolved(server.host(), server.port()));
  }
}
