package io.binnacle.compatibility;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.binnacle.testing.Polling;
import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.ReservedPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// One member of a Patroni cluster with its PostgreSQL server. Closing kills both.
record Patroni(Background process, Path folder, int port) implements AutoCloseable {
  private static final Duration COMMAND_TIMEOUT = Duration.ofMinutes(1);

  static Patroni start(Path folder, List<EtcdEndpoint> etcd) throws Exception {
    int port = ReservedPorts.next();
    Files.writeString(
        Files.createDirectories(folder).resolve("patroni.yaml"),
        """
      scope: test
      name: %s
      restapi: {listen: "127.0.0.1:%d", connect_address: "127.0.0.1:%<d"}
      etcd3: {protocol: https, hosts: "%s", cacert: "%s", cert: "%s", key: "%s"}
      bootstrap:
        dcs: {ttl: 30, loop_wait: 2, retry_timeout: 10}
        initdb: [no-sync, {auth: trust}]
      postgresql:
        listen: "127.0.0.1:%d"
        connect_address: "127.0.0.1:%<d"
        bin_dir: "%s"
        data_dir: "%s/data"
        pgpass: "%<s/pgpass"
        basebackup: {checkpoint: fast}
        parameters: {unix_socket_directories: "", fsync: "off"}
        authentication:
          superuser: {username: postgres}
          replication: {username: replicator, password: unused}
      """
            .formatted(
                folder.getFileName(),
                ReservedPorts.next(),
                etcd.stream().map(EtcdEndpoint::hostAndPort).collect(joining(",")),
                etcd.getFirst().file("ca.crt"),
                etcd.getFirst().file("client.crt"),
                etcd.getFirst().file("client.key"),
                port,
                programs(),
                folder));
    String python = CaseProgram.ETCD_PYTHON.script("main.py").getFirst();
    // PostgreSQL does not run as root. A user namespace keeps the test's files readable.
    List<String> command =
        List.of("unshare", "--user", "--map-user=nobody", python, "-m", "patroni", "patroni.yaml");
    return new Patroni(Background.start(command, folder, Map.of()), folder, port);
  }

  /// Returns the directory of the newest PostgreSQL that Debian's packages have installed.
  private static Path programs() throws IOException {
    try (Stream<Path> versions = Files.list(Path.of("/usr/lib/postgresql"))) {
      return versions.max(Comparator.naturalOrder()).orElseThrow().resolve("bin");
    }
  }

  /// Repeats a statement until `psql` prints the expected result.
  void awaitResult(String sql, String expected) throws Exception {
    List<String> command =
        List.of(
            programs().resolve("psql").toString(),
            "--no-psqlrc",
            "--no-align",
            "--tuples-only",
            "--dbname=postgresql://postgres@127.0.0.1:" + port,
            "--command=" + sql);
    process.await(sql + " to return " + expected, () -> run(command).equals(expected));
  }

  private String run(List<String> command) throws Exception {
    return ProcessResult.of(command, folder, Map.of(), "", COMMAND_TIMEOUT).out().strip();
  }

  /// Patroni detaches PostgreSQL, so it does not end with Patroni.
  void kill() {
    process.close();
    Path pidFile = folder.resolve("data/postmaster.pid");
    if (Files.exists(pidFile)) {
      assertThatNoException()
          .isThrownBy(
              () -> run(List.of("sh", "-c", "kill -QUIT $(head -n 1 data/postmaster.pid)")));
      Polling.eventually("PostgreSQL stops", () -> !Files.exists(pidFile));
    }
  }

  @Override
  public void close() {
    kill();
  }
}
