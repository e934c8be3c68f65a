package io.binnacle.cli.command.data;

import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.command.TerminalText;
import io.binnacle.cli.takeover.ImportedSettings;
import io.binnacle.cluster.migration.ObjectImport;
import io.binnacle.etcd.snapshot.EtcdSnapshot;
import io.binnacle.process.ShellWords;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.tls.ImportedPki;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Prints what an import takes over and what it does not, and how to start the server.
final class ImportReport {
  private final Configuration configuration;
  private final CommandCall call;
  private final PrintStream out;

  ImportReport(CommandCall call) {
    this.call = call;
    this.configuration = call.configuration();
    this.out = call.out();
  }

  void printFindings(List<ObjectImport.Finding> findings) {
    findings.forEach(this::printFinding);
  }

  private void printFinding(ObjectImport.Finding finding) {
    String outcome =
        switch (finding.outcome()) {
          case INVALID -> "imported, not valid";
          case TRUNCATED -> "imported without unknown fields";
          case API_DISABLED -> "imported, API disabled by default";
          case NOT_SERVED -> "kept, not served";
          case DROPPED -> "dropped, specific to the old servers";
        };
    String reason = finding.reason().isEmpty() ? "" : ": " + finding.reason();
    out.println(outcome + ": " + finding.key() + TerminalText.plain(reason));
  }

  /// Omits the values of flags, which can have passwords.
  void printSettings(ImportedSettings settings, List<String> errors) {
    Map<String, Set<String>> dropped = new LinkedHashMap<>();
    for (ImportedSettings.Remark remark : settings.dropped()) {
      dropped
          .computeIfAbsent(remark.reason(), _ -> new LinkedHashSet<>())
          .add("--" + remark.flag().name());
    }
    dropped.forEach(
        (reason, flags) -> print("not needed: " + String.join(" ", flags) + ": " + reason));
    settings.notes().forEach(note -> print("note: " + note));
    for (ImportedSettings.Remark remark : settings.unsupported()) {
      print(
          "not carried over: "
              + remark.program()
              + " --"
              + remark.flag().name()
              + ": "
              + remark.reason());
    }
    errors.forEach(error -> print("not carried over: " + error));
  }

  /// Some of the text comes from a ConfigMap.
  private void print(String line) {
    out.println(TerminalText.plain(line));
  }

  /// @param ofClients what etcd's clients have now
  /// @param objects empty for a store without an API server
  void printImported(
      String store,
      long revisionBump,
      EtcdSnapshot ofClients,
      Optional<ObjectImport.Result> objects,
      Optional<ImportedPki> pki) {
    pki.ifPresent(
        files -> out.println("imported into pki: " + String.join(" ", files.fileNames())));
    out.println(
        configuration.text(Setting.DATA_DIR)
            + ": imported revision "
            + ofClients.revision()
            + " as "
            + (ofClients.revision() + revisionBump)
            + ", store "
            + store
            + ": "
            + objects.map(result -> result.objects() + " objects, ").orElse("")
            + ofClients.entries().size()
            + " etcd client keys, "
            + ofClients.auth().users().size()
            + " users"
            + (ofClients.auth().isEnabled() ? " (authentication is enabled)" : ""));
  }

  /// @param problems how many lines have said `not carried over`
  void printStart(Path configurationFile, int problems) {
    out.println("start the server with");
    printFlag("--config", configurationFile.toString());
    if (problems > 0) {
      call.warn(
          "the server starts only after you resolve what is not carried over, in "
              + configurationFile);
    }
  }

  void printStartOfStoreOnly(String store) {
    out.println("start the server with");
    printFlag(Setting.DATA_DIR.flag(), configuration.text(Setting.DATA_DIR));
    printFlag(Setting.STORE.flag(), store);
    Setting.ETCD_STORE.all().stream()
        .filter(configuration::isSet)
        .forEach(setting -> printFlag(setting.flag(), configuration.text(setting)));
    out.println("  " + Setting.STORE_ONLY.flag());
  }

  private void printFlag(String flag, String value) {
    out.println("  " + flag + " " + ShellWords.quotedIfNeeded(TerminalText.escaped(value)));
  }
}
