package io.binnacle.cli.command.cluster;

import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.client.ApiResponse;
import io.binnacle.cli.client.ClientException;
import io.binnacle.cli.command.Arguments;
import io.binnacle.cli.command.TargetServer;
import io.binnacle.cluster.doctor.Diagnosis;
import io.binnacle.cluster.doctor.Doctor;
import io.binnacle.cluster.doctor.Finding;
import io.binnacle.encryption.Encryption;
import io.binnacle.process.CommandEnvironment;
import io.binnacle.process.ExitStatus;
import io.binnacle.settings.Configuration;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.io.PrintStream;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/// Prints the status of a server, and defragments its store.
public final class StatusCommand {
  private StatusCommand() {}

  /// Prints the server, its store, the problems of the cluster and the members.
  ///
  /// @return the exit status: a failure when the store cannot be read
  public static int status(
      Configuration configuration, Arguments arguments, CommandEnvironment environment)
      throws SpiException {
    boolean isJson = FormatFlag.isJson(arguments);
    try (ApiClient client = TargetServer.client(configuration, environment)) {
      ObjectValue status = MemberCommands.withOwnVersion(client.get("/binnacle/status").object());
      Optional<Diagnosis> diagnosis = diagnosis(client);
      if (isJson) {
        FormatFlag.printJson(
            diagnosis.map(found -> with(status, found)).orElse(status), environment.out());
      } else {
        print(status, diagnosis, environment.out());
      }
      return isReadable(status) ? ExitStatus.CLEAN : ExitStatus.FAILURE;
    }
  }

  /// Returns empty if the user may not read the findings, or the server's release has none.
  private static Optional<Diagnosis> diagnosis(ApiClient client) throws ClientException {
    ApiResponse response = client.get(Doctor.PATH);
    return response.succeeded() ? Optional.of(Diagnosis.of(response.object())) : Optional.empty();
  }

  private static ObjectValue with(ObjectValue status, Diagnosis diagnosis) {
    ObjectValue.Builder json =
        ObjectValue.builder().putAll(status).put("problems", Finding.toJson(diagnosis.problems()));
    diagnosis.kubernetes().ifPresent(kubernetes -> json.put("kubernetes", kubernetes.toJson()));
    return json.build();
  }

  private static boolean isReadable(ObjectValue status) {
    return text(status, "health", "readable").equals("true");
  }

  private static void print(ObjectValue status, Optional<Diagnosis> diagnosis, PrintStream out) {
    out.printf(
        "node:     %s (version %s)%n",
        status.text("node").orElse(""), status.text("version").orElse(""));
    diagnosis
        .flatMap(Diagnosis::kubernetes)
        .ifPresent(served -> KubernetesVersionText.print(served, out));
    out.printf("store:    %s%n", text(status, "store", "name"));
    if (status.at("store", "revision").isPresent()) {
      out.printf(
          "revision: %s (compacted below %s)%n",
          text(status, "store", "revision"), text(status, "store", "compactedRevision"));
      out.printf("keys:     %s%n", text(status, "store", "keys"));
      out.printf(
          "bytes:    %s on disk, %s in use, quota %s%n",
          text(status, "store", "bytesOnDisk"), text(status, "store", "bytesInUse"), quota(status));
      if (status.at("store", "etcdBytesInUse").isPresent()) {
        String etcdQuota = text(status, "store", "etcdQuotaBytes");
        out.printf(
            "etcd:     %s in use, quota %s%n",
            text(status, "store", "etcdBytesInUse"), etcdQuota.equals("0") ? "none" : etcdQuota);
      }
      out.printf(
          "latency:  sync %s ms, commit %s ms%n",
          millis(status, "fsyncSeconds"), millis(status, "commitSeconds"));
    }
    boolean readable = isReadable(status);
    boolean writable = text(status, "health", "writable").equals("true");
    String message = text(status, "health", "message");
    out.printf(
        "health:   %s%s%n",
        readable ? writable ? "serving" : "reading only" : "not serving",
        message.isEmpty() ? "" : ": " + message);
    if (!status.items("featuresInUse").isEmpty()) {
      out.printf("features: %s%n", joined(status, "featuresInUse"));
    }
    for (String key :
        Encryption.describe(status.object("encryptionKeys").orElse(ObjectValue.empty()))) {
      out.printf("encrypts: %s%n", key);
    }
    diagnosis.ifPresent(found -> DiagnosisText.printProblems(found.problems(), out));
    printServers(status, out);
    MemberCommands.print(status, out);
  }

  /// Prints the servers of a shared store, and its leader.
  private static void printServers(ObjectValue status, PrintStream out) {
    if (!status.items("servers").isEmpty()) {
      out.printf("servers:  %s%n", joined(status, "servers"));
      out.printf("leader:   %s%n", text(status, "leader"));
    }
  }

  private static String joined(ObjectValue status, String list) {
    return status.items(list).stream()
        .map(item -> item instanceof TextValue name ? name.text() : "?")
        .collect(Collectors.joining(", "));
  }

  /// Defragments the store and prints the freed space.
  public static int defragment(Configuration configuration, CommandEnvironment environment)
      throws SpiException {
    try (ApiClient client = TargetServer.client(configuration, environment)) {
      ObjectValue before = client.get("/binnacle/status").object();
      // Reading the object throws if the request failed.
      client.post("/binnacle/defragment", ObjectValue.empty()).object();
      ObjectValue after = client.get("/binnacle/status").object();
      environment
          .out()
          .println(
              "defragmented: "
                  + text(before, "store", "bytesOnDisk")
                  + " bytes on disk before, "
                  + text(after, "store", "bytesOnDisk")
                  + " after");
      return ExitStatus.CLEAN;
    }
  }

  private static String quota(ObjectValue status) {
    String bytes = text(status, "store", "quotaBytes");
    if (bytes.equals("0")) {
      return "none";
    }
    return text(status, "store", "quotaReached").equals("true") ? bytes + " (reached)" : bytes;
  }

  private static String millis(ObjectValue status, String field) {
    double seconds = Double.parseDouble(text(status, "store", field));
    return String.format(Locale.ROOT, "%.2f", seconds * 1000);
  }

  /// The value at a path as text; empty when there is none.
  static String text(ObjectValue object, String... path) {
    Value value = object.at(path).orElse(Value.of(""));
    return switch (value) {
      case TextValue text -> text.text();
      case NumberValue.IntegerNumber number -> Long.toString(number.number());
      case NumberValue.FloatNumber number -> Double.toString(number.number());
      case BoolValue flag -> Boolean.toString(flag.flag());
      default -> "";
    };
  }
}
