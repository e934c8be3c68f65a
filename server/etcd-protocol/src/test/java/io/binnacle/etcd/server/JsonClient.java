package io.binnacle.etcd.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.spi.value.ObjectValue;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Base64;
import javax.net.ssl.SSLContext;

/// A client of the JSON gateway.
record JsonClient(HttpClient http, URI base) implements AutoCloseable {

  static JsonClient of(EtcdServer server, SSLContext tls, HttpClient.Version version) {
    return new JsonClient(
        HttpClient.newBuilder().sslContext(tls).version(version).build(),
        URI.create("https://127.0.0.1:" + server.address().getPort()));
  }

  static JsonClient insecure(URI base) {
    return new JsonClient(
        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build(), base);
  }

  static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
  }

  static ObjectValue parse(String json) throws MalformedException {
    return (ObjectValue) JsonReader.read(json.getBytes(UTF_8));
  }

  HttpRequest.Builder request(String method, String path, String body) {
    return HttpRequest.newBuilder(base.resolve(path))
        .timeout(TestClient.PATIENCE)
        .method(method, HttpRequest.BodyPublishers.ofString(body));
  }

  <T> HttpResponse<T> send(HttpRequest.Builder request, HttpResponse.BodyHandler<T> body)
      throws IOException, InterruptedException {
    HttpResponse<T> response = http.send(request.build(), body);
    assertThat(response.version()).isEqualTo(http.version());
    return response;
  }

  HttpResponse<String> post(String path, String body) throws IOException, InterruptedException {
    return send(request("POST", path, body), HttpResponse.BodyHandlers.ofString());
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
