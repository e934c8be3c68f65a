package io.binnacle.backend.etcd;

import io.binnacle.backend.etcd.client.Endpoint;
import io.binnacle.backend.etcd.client.TlsFiles;
import io.binnacle.spi.Default;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageFactory;
import io.binnacle.spi.storage.StoreContext;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Provides the storage backend `etcd`.
public final class EtcdPlugin implements Plugin {

  /// The section `storage.etcd`. The keys are named after kube-apiserver's `--etcd-*` flags.
  ///
  /// @param servers the client URLs of the members of one etcd cluster
  /// @param cafile the CAs that sign the members' certificates
  /// @param certfile the client certificate
  /// @param keyfile the private key of the client certificate
  /// @param prefix the start of all keys in etcd
  /// @param compactionInterval the age at which the history of the whole etcd cluster is compacted;
  ///   zero leaves compaction to etcd or its other clients
  public record Config(
      List<String> servers,
      Optional<Path> cafile,
      Optional<Path> certfile,
      Optional<Path> keyfile,
      @Default("/registry") String prefix,
      @Default("PT5M") Duration compactionInterval) {
    private static final int MAX_PREFIX_LENGTH = 256;

    public Config {
      servers = List.copyOf(servers);
      if (certfile.isPresent() != keyfile.isPresent()) {
        throw new IllegalArgumentException("set both --etcd-certfile and --etcd-keyfile");
      }
      for (String server : servers) {
        if (!Endpoint.parse(server).usesTls() && (cafile.isPresent() || certfile.isPresent())) {
          throw new IllegalArgumentException(
              server + " does not use TLS, but certificates are set; use https://");
        }
      }
      if (prefix.length() > MAX_PREFIX_LENGTH) {
        throw new IllegalArgumentException(
            "the prefix is longer than " + MAX_PREFIX_LENGTH + " characters");
      }
      if (compactionInterval.isNegative()) {
        throw new IllegalArgumentException("compaction-interval must not be negative");
      }
    }

    List<Endpoint> endpoints() {
      return servers.stream().map(Endpoint::parse).distinct().toList();
    }

    TlsFiles tls() {
      return new TlsFiles(cafile, certfile, keyfile);
    }
  }

  @Override
  public List<StorageFactory<?>> storage() {
    return List.of(StorageFactory.of("etcd", Config.class, EtcdPlugin::create));
  }

  private static StorageBackend create(Config config, StoreContext context) throws SpiException {
    if (config.servers().isEmpty()) {
      throw SpiException.misconfigured(
          "the store etcd requires --etcd-servers, such as https://127.0.0.1:2379");
    }
    return new EtcdBackend(config, context);
  }
}
