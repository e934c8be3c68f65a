package io.binnacle.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.files.FileWatcher;
import io.binnacle.kernel.metrics.Metrics;
import io.binnacle.spi.Entrance;
import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertificateRenewalTest {
  private static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");

  @TempDir Path data;

  private final HandClock clock = new HandClock(NOW);

  private final Metrics metrics = new Metrics();
  private final FileWatcher watcher = new FileWatcher(metrics.meters("file"));

  @AfterEach
  void closeMetrics() {
    metrics.close();
  }

  private CertificateRenewal renewal() {
    return new CertificateRenewal(
        data,
        clock,
        new CertificateExpiry(
            data.resolve("pki"), List.of(), clock, metrics.meters("certificate")));
  }

  private void reloadChanged() {
    watcher.reloadChanged();
    watcher.reloadChanged();
  }

  private X509Certificate serving() throws Exception {
    return KeyPairFiles.of(data.resolve("pki"), Pki.SERVING).readMatching().certificate();
  }

  @Test
  void renewsCertificatesIssuedWhileClockWasAhead() throws Exception {
    Pki.open(data.resolve("pki"), List.of("localhost"), clock);
    CertificateRenewal upkeep = renewal();
    upkeep.renewIfDue();
    X509Certificate first = serving();

    clock.set(NOW.plus(Duration.ofDays(400)));
    upkeep.renewIfDue();
    assertThat(serving()).isNotEqualTo(first);
    clock.set(NOW.plusSeconds(10));
    upkeep.renewIfDue();

    serving().checkValidity(Date.from(clock.instant()));
    assertThat(serving().getNotAfter().toInstant()).isAfter(NOW.plus(Duration.ofDays(300)));
  }

  @Test
  void keepsValidCertificatesAfterClockWasBehind() throws Exception {
    Pki.open(data.resolve("pki"), List.of("localhost"), clock);
    CertificateRenewal upkeep = renewal();
    upkeep.renewIfDue();

    clock.set(NOW.minus(Duration.ofDays(30)));
    upkeep.renewIfDue();
    serving().checkValidity(Date.from(clock.instant()));
    clock.set(NOW.plusSeconds(10));
    upkeep.renewIfDue();

    serving().checkValidity(Date.from(clock.instant()));
  }

  @Test
  void aClientCertificateForKubeletsIsReloadedFromItsOwnFiles() throws Exception {
    Pki.open(data.resolve("pki"), List.of("localhost"), clock);
    CertificateAndKey ca = Wish.ca("ca", 0).selfSigned();
    KeyPairFiles files = KeyPairFiles.of(data, "client");
    files.write(Wish.client("old").signedBy(ca));
    OutboundTls outboundTls =
        OutboundTls.open(
            new OutboundTls.Settings(Optional.empty(), files.certificate(), files.key()));
    watch(outboundTls.files(), outboundTls::reload);
    CertificateAndKey renewed = Wish.client("renewed").signedBy(ca);

    Files.writeString(files.certificate(), KeyPairFiles.pem(renewed.certificate()));
    reloadChanged();
    assertThat(shownToKubelets(outboundTls)).as("its key is not there yet").isEqualTo("CN=old");

    files.write(renewed);
    reloadChanged();
    assertThat(shownToKubelets(outboundTls)).isEqualTo("CN=renewed");
  }

  @Test
  void missingFileDoesNotBlockOtherCertificates() throws Exception {
    Pki.open(data.resolve("pki"), List.of("localhost"), clock);
    KeyPairFiles files = KeyPairFiles.of(data, "client");
    files.write(Wish.client("old").signedBy(Wish.ca("ca", 0).selfSigned()));
    PeerTls peers =
        PeerTls.open(
            data.resolve("pki"),
            new PeerSettings(
                "a",
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                "127.0.0.1",
                new Entrance.Init()),
            clock);
    OutboundTls outboundTls =
        OutboundTls.open(
            new OutboundTls.Settings(Optional.empty(), files.certificate(), files.key()));
    watch(outboundTls.files(), outboundTls::reload);
    watch(peers.files(), peers::reload);
    SSLContext before = peers.tls();

    Files.delete(files.certificate());
    clock.set(NOW.plus(Duration.ofDays(350)));
    renewal().renewIfDue();
    reloadChanged();

    assertThat(peers.tls()).isNotSameAs(before);
  }

  private interface Reload {
    void run() throws SpiException;
  }

  private void watch(List<Path> files, Reload reload) throws SpiException {
    watcher.watch(
        files,
        () -> {
          reload.run();
          return files;
        });
  }

  /// The soonest expiry in each file is a metric, which alerts can compare with the time.
  @Test
  void theExpiryOfEachCertificateIsAMetric() throws Exception {
    Pki.open(data.resolve("pki"), List.of("localhost"), clock);
    CertificateAndKey early = Wish.ca("early", 0).valid(NOW, NOW.plusSeconds(60)).selfSigned();
    CertificateAndKey late = Wish.ca("late", 0).valid(NOW, NOW.plusSeconds(90)).selfSigned();
    Path bundle =
        Files.writeString(
            data.resolve("bundle.crt"),
            KeyPairFiles.pem(late.certificate()) + KeyPairFiles.pem(early.certificate()));

    new CertificateExpiry(
            data.resolve("pki"), List.of(bundle), clock, metrics.meters("certificate"))
        .check();

    assertThat(new String(metrics.scrape(), StandardCharsets.UTF_8).lines())
        .filteredOn(line -> line.startsWith("binnacle_certificate_expiration_timestamp_seconds{"))
        .hasSize(5)
        .anySatisfy(
            line ->
                assertThat(line)
                    .contains("bundle.crt")
                    .satisfies(
                        text ->
                            assertThat(Double.parseDouble(text.substring(text.lastIndexOf(' '))))
                                .isEqualTo((double) NOW.plusSeconds(60).getEpochSecond())));
  }

  /// Connects as to a kubelet, and returns who the kubelet takes the server for.
  private static String shownToKubelets(OutboundTls outboundTls) throws Exception {
    SSLContext kubelet =
        TestServerTls.create(Clock.systemUTC(), List.of("localhost"), new EveryoneTrusted())
            .context();
    try (SSLServerSocket listening =
        (SSLServerSocket)
            kubelet
                .getServerSocketFactory()
                .createServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      listening.setNeedClientAuth(true);
      CompletableFuture<String> shown =
          CompletableFuture.supplyAsync(
              () -> {
                try (SSLSocket accepted = (SSLSocket) listening.accept()) {
                  accepted.startHandshake();
                  return accepted.getSession().getPeerPrincipal().getName();
                } catch (IOException e) {
                  throw new UncheckedIOException(e);
                }
              });
      int port = listening.getLocalPort();
      try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
        outboundTls.client(OutboundTls.Backend.KUBELET).handshake(socket, "localhost", port);
        return shown.get(60, TimeUnit.SECONDS);
      }
    }
  }
}
