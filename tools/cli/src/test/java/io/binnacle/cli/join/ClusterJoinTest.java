package io.binnacle.cli.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.httpserver.HttpServer;
import io.binnacle.httpserver.HttpSettings;
import io.binnacle.httpserver.HttpTimeouts;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.spi.Entrance;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.tls.CaHash;
import io.binnacle.tls.FrontProxyTls;
import io.binnacle.tls.PeerSettings;
import io.binnacle.tls.PeerTls;
import io.binnacle.tls.Pki;
import io.binnacle.tls.ServingCertificates;
import io.binnacle.tls.ServingIdentity;
import io.binnacle.tls.SharedPkiFiles;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Nodes that ask a server of the cluster to let them in.
@Timeout(60)
class ClusterJoinTest {
  private static final String CLUSTER = "0b7f3a52-6a0e-4f0b-9f0e-3d1f6c1f5a11";

  @TempDir private Path directory;

  private HttpServer server;

  /// The status with which the server rejects joins; 0 if it accepts them.
  private volatile int rejection;

  @BeforeEach
  void serve() throws Exception {
    Path keys = keys();
    Pki pki = Pki.open(keys, List.of(), Clock.systemUTC());
    FrontProxyTls.open(keys, Clock.systemUTC());
    PeerTls.open(
        keys,
        new PeerSettings(
            "a",
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 2380),
            "127.0.0.1",
            new Entrance.Init()),
        Clock.systemUTC());
    start(ServingCertificates.of(pki.readServing()));
  }

  private void start(ServingCertificates certificates) throws Exception {
    server =
        HttpServer.start(
            new HttpSettings(
                "127.0.0.1",
                0,
                certificates,
                List::of,
                HttpSettings.LARGEST_BODY,
                HttpTimeouts.defaults()),
            this::answer);
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private Path keys() {
    return directory.resolve("server");
  }

  private Response answer(RawRequest request) {
    if (rejection != 0) {
      return new Response.Content(rejection, "application/json", new byte[0]);
    }
    ObjectValue.Builder files = ObjectValue.builder();
    try {
      SharedPkiFiles.read(keys()).forEach(files::put);
    } catch (SpiException e) {
      throw new AssertionError(e);
    }
    return new Response.Content(
        200,
        "application/json",
        JsonWriter.write(
            ObjectValue.builder()
                .put("cluster", CLUSTER)
                .put("members", ObjectValue.builder().put("a", "127.0.0.1:2380").build())
                .put("files", files.build())
                .build()));
  }

  private Entrance join(String node) throws Exception {
    return join(node, /* storeOnly= */ false);
  }

  private Entrance join(String node, boolean storeOnly) throws Exception {
    return join(node, storeOnly, _ -> fail("a retry")).orElseThrow();
  }

  private Optional<Entrance> join(String node, boolean storeOnly, RetryPause pause)
      throws Exception {
    return new ClusterJoin(directory.resolve(node), new Random(1))
        .join(
            new JoinTarget("127.0.0.1", server.address().getPort()),
            CaHash.of(Files.readString(keys().resolve("ca.crt"))),
            new ClusterJoin.Applicant(
                "abcdef.0123456789abcdef", node, "127.0.0.1:2381", true, storeOnly),
            pause);
  }

  @ParameterizedTest
  @ValueSource(ints = {429, 503})
  void aJoinWaitsUntilTheClusterIsAvailable(int status) throws Exception {
    rejection = status;
    RetryPause untilAvailable =
        _ -> {
          rejection = 0;
          return false;
        };

    assertThat(join("b", /* storeOnly= */ false, untilAvailable))
        .containsInstanceOf(Entrance.Join.class);
  }

  @Test
  void aJoinFailsIfTheClusterStaysUnavailable() {
    rejection = 503;

    assertThatThrownBy(() -> join("b", /* storeOnly= */ false, _ -> false))
        .hasMessage("--join: the server returned 503");
  }

  @Test
  void aSignalStopsAJoinThatWaits() throws Exception {
    rejection = 503;

    assertThat(join("b", /* storeOnly= */ false, _ -> true)).isEmpty();
    assertThat(ClusterJoin.hasRecord(directory.resolve("b"))).isFalse();
  }

  /// With `--tls-cert-file` clients get another certificate unless they ask for the cluster's own.
  @Test
  void aServerMayHaveACertificateOfAnotherCa() throws Exception {
    ServingIdentity other =
        Pki.open(directory.resolve("elsewhere"), List.of(), Clock.systemUTC()).readServing();
    ServingIdentity own =
        Pki.open(keys(), List.of(ServingCertificates.OWN_NAME), Clock.systemUTC()).readServing();
    server.close();
    start(new ServingCertificates(() -> other, List.of(), () -> own));
    assertThat(join("b")).isInstanceOf(Entrance.Join.class);
  }

  /// It may have been killed before its store wrote anything.
  @Test
  void aNodeThatWasLetInNeedsNoTokenAgain() throws Exception {
    Entrance entrance = join("b");
    assertThat(entrance).isEqualTo(new Entrance.Join(CLUSTER, Map.of("a", "127.0.0.1:2380"), true));

    rejection = 401;
    assertThat(join("b")).isEqualTo(entrance);
    assertThatThrownBy(() -> join("c")).hasMessageStartingWith("--token: ");
  }

  @Test
  void aNodeOfAnotherClusterNeedsAToken() throws Exception {
    join("b");
    Path authority = directory.resolve("b").resolve("pki").resolve("ca.crt");
    Pki.open(directory.resolve("other"), List.of(), Clock.systemUTC());
    Files.copy(
        directory.resolve("other").resolve("ca.crt"),
        authority,
        StandardCopyOption.REPLACE_EXISTING);

    rejection = 401;
    assertThatThrownBy(() -> join("b")).hasMessageStartingWith("--token: ");
  }
}
