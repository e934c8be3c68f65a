package io.binnacle.distribution.jar;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.Polling;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/// Polls the programs for envtest as envtest does.
final class EnvtestRequests {
  /// Three JVMs start in turn, on machines that may be busy.
  static final long SECONDS = 240;

  /// The bearer token of all requests.
  static final String TOKEN = "secret";

  private EnvtestRequests() {}

  static void eventually(Polling.Condition condition) throws Exception {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS);
    while (!condition.holds()) {
      assertThat(System.nanoTime() - end).as("nanoseconds since the deadline").isNegative();
      LockSupport.parkNanos(100_000_000);
    }
  }

  /// Returns the status of a GET request; -1 when nobody answers.
  static int status(String url) throws Exception {
    try {
      return request("GET", url, "");
    } catch (IOException e) {
      return -1;
    }
  }

  static int request(String method, String url, String body) throws Exception {
    HttpURLConnection connection = (HttpURLConnection) URI.create(url).toURL().openConnection();
    if (connection instanceof HttpsURLConnection secure) {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, new TrustManager[] {new TrustsAll()}, new SecureRandom());
      secure.setSSLSocketFactory(context.getSocketFactory());
      secure.setRequestProperty("Authorization", "Bearer " + TOKEN);
    }
    connection.setRequestMethod(method);
    if (!body.isEmpty()) {
      connection.setRequestProperty("Content-Type", "application/json");
      connection.setDoOutput(true);
      connection.getOutputStream().write(body.getBytes(StandardCharsets.UTF_8));
    }
    int status = connection.getResponseCode();
    connection.disconnect();
    return status;
  }

  /// As envtest, which does not verify the certificate when it polls.
  private static final class TrustsAll implements X509TrustManager {
    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) {}

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
