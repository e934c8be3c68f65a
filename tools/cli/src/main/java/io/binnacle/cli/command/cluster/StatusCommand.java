package io.binnacle.cli.command.cluster;

import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.client.ApiResponse;
import io.binnacle.cli.client.ClientException;
import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.command.TargetServer;
import io.binnacle.cli.datadirectory.DataDirectory;
import io.binnacle.cli.error.CommandErrors;
import io.binnacle.cluster.doctor.Diagnosis;
import io.binnacle.cluster.doctor.Doctor;
import io.binnacle.cluster.doctor.Finding;
import io.binnacle.cluster.doctor.ReportedVersions;
import io.binnacle.cluster.maintenance.ServerStatus;
import io.binnacle.encryption.Encryption;
import io.binnacle.json.Json;
import io.binnacle.process.ExitStatus;
import io.binnacle.server.lifecycle.StartException;
import io.binnacle.settings.Configuration;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Prints the status of a server, and defragments its store.
public final class StatusCommand {
  /// What the JSON output adds to the server's response.
  record Findings(List<Finding> problems, Optional<ReportedVersions> kubernetes) {}

  private StatusCommand() {}

  /// Prints the server, its store, the problems of the cluster and the members.
  ///
  /// @return the exit status: a failure when the store cannot be read
  public static int status(CommandCall call) throws SpiException {
    boolean isJson = FormatFlag.isJson(call.arguments());
    requireNotWaiting(call.configuration());
    try (ApiClient client = call.client()) {
      ObjectValue json = client.get(ServerStatus.PATH).object();
      ServerStatus status = ApiResponse.bind(json, ServerStatus.class);
      Optional<Diagnosis> diagnosis = diagnosis(client);
      if (isJson) {
        FormatFlag.printJson(diagnosis.map(found -> with(json, found)).orElse(json), call.out());
      } else {
        print(status, diagnosis, call.out());
      }
      return status.health().readable() ? ExitStatus.CLEAN : ExitStatus.FAILURE;
    }
  }

  private static void requireNotWaiting(Configuration configuration) throws StartException {
    Optional<String> waitsFor =
        TargetServer.hasKubeconfigSetting(configuration)
            ? Optional.empty()
            : DataDirectory.waitReason(configuration.dataDirectory());
    if (waitsFor.isPresent()) {
      throw CommandErrors.failure(
          configuration.dataDirectory() + ": the server waits for " + waitsFor.get());
    }
  }

  /// Returns empty if the user may not read the findings.
  private static Optional<Diagnosis> diagnosis(ApiClient client) throws ClientException {
    ApiResponse response = client.get(Doctor.PATH);
    return response.succeeded() ? Optional.of(response.as(Diagnosis.class)) : Optional.empty();
  }

  private static ObjectValue with(ObjectValue status, Diagnosis diagnosis) {
    Findings findings = new Findings(diagnosis.problems(), diagnosis.kubernetes());
    return ObjectValue.builder().putAll(status).putAll(Json.tree(findings)).build();
  }

  private static void print(ServerStatus status, Optional<Diagnosis> diagnosis, PrintStream out) {
    out.printf("node:     %s (version %s)%n", status.node(), status.version());
    diagnosis
        .flatMap(Diagnosis::kubernetes)
        .ifPresent(served -> KubernetesVersionText.print(served, out));
    out.printf("store:    %s%n", status.store().name());
    status.store().usage().ifPresent(usage -> printUsage(usage, out));
    ServerStatus.Health health = status.health();
    out.printf(
        "health:   %s%s%n",
        health.readable() ? health.writable() ? "serving" : "reading only" : "not serving",
        health.message().isEmpty() ? "" : ": " + health.message());
    List<String> features = status.featuresInUse().orElse(List.of());
    if (!features.isEmpty()) {
      out.printf("features: %s%n", String.join(", ", features));
    }
    for (String key : Encryption.describe(status.encryptionKeys().orElse(ObjectValue.empty()))) {
      out.printf("encrypts: %s%n", key);
    }
    diagnosis.ifPresent(found -> DiagnosisText.printProblems(found.problems(), out));
    List<String> servers = status.servers().orElse(List.of());
    if (!servers.isEmpty()) {
      out.printf("servers:  %s%n", String.join(", ", servers));
      out.printf("leader:   %s%n", status.leader().orElse(""));
    }
    status.membership().ifPresent(members -> MemberCommands.print(members, out));
    out.flush();
  }

  private static void printUsage(ServerStatus.Usage usage, PrintStream out) {
    out.printf("revision: %s (compacted below %s)%n", usage.revision(), usage.compactedRevision());
    out.printf("keys:     %s%n", usage.keys());
    out.printf(
        "bytes:    %s on disk, %s in use, quota %s%s%n",
        usage.bytesOnDisk(),
        usage.bytesInUse(),
        quota(usage.quotaBytes()),
        usage.quotaReached() && usage.quotaBytes() != 0 ? " (reached)" : "");
    if (usage.etcdBytesInUse().isPresent()) {
      out.printf(
          "etcd:     %s in use, quota %s%n",
          usage.etcdBytesInUse().get(), quota(usage.etcdQuotaBytes().orElse(0L)));
    }
    out.printf(
        Locale.ROOT,
        "latency:  sync %.2f ms, commit %.2f ms%n",
        usage.fsyncSeconds() * 1000,
        usage.commitSeconds() * 1000);
  }

  /// Defragments the store and prints the freed space.
  public static int defragment(CommandCall call) throws SpiException {
    try (ApiClient client = call.client()) {
      String before = bytesOnDisk(client);
      // Reading the object throws if the request failed.
      client.post("/binnacle/defragment").object();
      String after = bytesOnDisk(client);
      call.out().printf("defragmented: %s bytes on disk before, %s after%n", before, after);
      return ExitStatus.CLEAN;
    }
  }

  private static String bytesOnDisk(ApiClient client) throws ClientException {
    ServerStatus status = client.get(ServerStatus.PATH).as(ServerStatus.class);
    return status.store().usage().map(usage -> Long.toString(usage.bytesOnDisk())).orElse("");
  }

  private static String quota(long bytes) {
    return bytes == 0 ? "none" : Long.toString(bytes);
  }
}
