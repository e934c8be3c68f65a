package io.binnacle.cluster.rotation;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.cluster.doctor.ClockOffsets;
import io.binnacle.files.FileWatcher;
import io.binnacle.files.PemFile;
import io.binnacle.kernel.access.CertificateVerifier;
import io.binnacle.kernel.exchange.Headers;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.RequestBody;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.request.PathHandler;
import io.binnacle.spi.Entrance;
import io.binnacle.spi.Meters;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.tls.CaRotation;
import io.binnacle.tls.ClientCertificates;
import io.binnacle.tls.FrontProxyTls;
import io.binnacle.tls.PeerSettings;
import io.binnacle.tls.PeerTls;
import io.binnacle.tls.Pki;
import io.binnacle.tls.PkiRotation;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;

/// The certificates of a running server and its part in rotations, without threads.
final class RotatingServer {
  final Path pki;

  /// The authorities that it has asked to remove from the ConfigMap.
  final List<String> dropped = new ArrayList<>();

  /// What it measures as the clocks of the servers.
  ClockOffsets clocks = ClockOffsets.NONE;

  private final FileWatcher watcher;
  private final PeerTls peers;
  private final ClientCertificates clients;
  private final PathHandler handler;
  private final RotationParticipant participant;

  RotatingServer(Path data, FakeMember storage, Clock clock, Meters meters) throws SpiException {
    pki = data.resolve("pki");
    watcher = new FileWatcher(meters);
    Pki own = Pki.open(pki, List.of(), clock);
    own.writeAdminKubeconfig(data.resolve("admin.kubeconfig"), "https://here", Optional.empty());
    FrontProxyTls.open(pki, clock);
    InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    peers =
        PeerTls.open(
            pki,
            new PeerSettings(storage.self(), address, "127.0.0.1", new Entrance.Init()),
            clock);
    peers.setMemberId("id-" + storage.self());
    watcher.watch(
        peers.files(),
        () -> {
          peers.reload();
          return peers;
        });
    OldCaClients oldClients = new OldCaClients(clock);
    clients =
        new ClientCertificates(
            watcher.watch(List.of(CaRotation.file(pki)), own::readCas),
            clock,
            _ -> {},
            oldClients::note);
    RotationStore store = new RotationStore(storage, storage::self);
    PkiRotation files = new PkiRotation(data, clock);
    handler =
        new RotationHandler(store, files, oldClients, () -> clocks, clock, new SecureRandom())
            .routes();
    participant =
        new RotationParticipant(
            store,
            files,
            watcher,
            oldClients,
            authority -> authority.ifPresent(dropped::add),
            clock);
  }

  /// Lets the participant take one step, before the server has reloaded anything.
  void step() throws Exception {
    participant.step();
  }

  /// Does all that the server would do within a few seconds.
  void catchUp() throws Exception {
    for (int i = 0; i < RotationParticipant.STEPS_PER_CLIENT_REPORT; i++) {
      participant.step();
      // A file is reloaded when it has been the same at two checks.
      watcher.reloadChanged();
      watcher.reloadChanged();
    }
  }

  /// Returns the certificates in a file of `DATA/pki`.
  List<X509Certificate> certificates(String name) throws SpiException {
    return PemFile.read(pki.resolve(name + ".crt")).certificates();
  }

  boolean accepts(List<X509Certificate> client) {
    return clients.verify(client) instanceof CertificateVerifier.Verified;
  }

  /// Returns whether this server and another accept each other as members.
  boolean connectsTo(RotatingServer other) throws Exception {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (SSLServerSocket server =
        (SSLServerSocket)
            other.peers.tls().getServerSocketFactory().createServerSocket(0, 1, loopback)) {
      server.setNeedClientAuth(true);
      FutureTask<Boolean> accepted =
          new FutureTask<>(
              () -> {
                try (SSLSocket socket = (SSLSocket) server.accept()) {
                  socket.getOutputStream().write(1);
                  return true;
                } catch (IOException refused) {
                  return false;
                }
              });
      Thread.startVirtualThread(accepted);
      try (SSLSocket socket =
          (SSLSocket)
              peers.tls().getSocketFactory().createSocket(loopback, server.getLocalPort())) {
        return socket.getInputStream().read() == 1 && accepted.get();
      } catch (IOException refused) {
        return false;
      }
    }
  }

  ObjectValue status() {
    return send("GET", "", "", List.of());
  }

  ObjectValue order(String phase) {
    return send("POST", "/" + phase, "unusedFor=0s", List.of());
  }

  ObjectValue send(String method, String path, String query, List<X509Certificate> client) {
    RawRequest request =
        new RawRequest(
            method,
            RotationHandler.PATH + path,
            Query.parse(query),
            new Headers(Map.of()),
            RequestBody.none(),
            InetAddress.getLoopbackAddress(),
            client);
    Response.Content content = (Response.Content) handler.answer(request).orElseThrow();
    return JsonReader.readStored(content.body().toArray());
  }
}
