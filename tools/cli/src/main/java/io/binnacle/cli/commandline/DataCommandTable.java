package io.binnacle.cli.commandline;

import static io.binnacle.cli.command.Command.printingTarget;
import static io.binnacle.cli.commandline.CommandDefinition.command;

import io.binnacle.cli.command.Command;
import io.binnacle.cli.command.Parameter;
import io.binnacle.cli.command.data.AdoptCommand;
import io.binnacle.cli.command.data.AllowIncompleteFlag;
import io.binnacle.cli.command.data.BackupCommand;
import io.binnacle.cli.command.data.BackupKeyFlag;
import io.binnacle.cli.command.data.BumpRevisionCommand;
import io.binnacle.cli.command.data.ExportCommand;
import io.binnacle.cli.command.data.ImportCommand;
import io.binnacle.cli.command.data.IncludeKeysFlag;
import io.binnacle.cli.command.data.MigrateCommand;
import io.binnacle.cli.command.data.RecoverCommand;
import io.binnacle.cli.command.data.RestoreCommand;
import io.binnacle.cli.command.data.RevisionBump;
import io.binnacle.cli.command.data.VerifyCommand;
import io.binnacle.cli.undelete.UndeleteCommand;
import io.binnacle.process.logging.ErrorStreamLogging;
import io.binnacle.settings.Setting;
import java.util.List;

/// The commands that back up, restore and move data.
final class DataCommandTable {
  private DataCommandTable() {}

  /// Keeps what a store logs at its start out of a command's output, unless a level is set.
  private static Command quiet(Command command) {
    return call -> {
      if (!call.configuration().isSet(Setting.LOG_LEVEL)) {
        ErrorStreamLogging.setLevel("warn");
      }
      return command.run(call);
    };
  }

  static List<CommandDefinition> backups() {
    return List.of(
        command(
                "backup",
                "Back up a running server.",
                CommandSettings.CLIENT,
                printingTarget(BackupCommand::run),
                Parameter.positional(
                    BackupCommand.FILE, "Backup file to write; \"-\" means standard output."),
                BackupKeyFlag.PARAMETER,
                IncludeKeysFlag.OF_BACKUP,
                AllowIncompleteFlag.PARAMETER)
            .withExample(
                "Write a backup that can rebuild the cluster",
                "binnacle backup cluster.backup --key-file backup.key")
            .withExample(
                "Back up only the store, in plain text",
                "binnacle backup store.backup --include-keys=false"),
        command(
                "undelete",
                "Bring deleted objects back into a running cluster. They keep their UIDs, and return with what was deleted with them. Takes the newest copies from the history or the scheduled backups.",
                CommandSettings.CLIENT,
                printingTarget(UndeleteCommand::run),
                UndeleteCommand.PARAMETERS.toArray(Parameter[]::new))
            .withExample("Show what would return", "binnacle undelete namespace/shop --dry-run")
            .withExample(
                "Take a CRD and its objects from a backup",
                "binnacle undelete crd/queues.example.com --from night.backup --key-file backup.key"),
        command(
                "restore",
                "Restore a backup into an empty data directory.",
                CommandSettings.OFFLINE_STORE.withEtcdStore(),
                quiet(RestoreCommand::run),
                Parameter.positional(BackupCommand.FILE, "Backup file to restore."),
                RevisionBump.PARAMETER,
                BackupKeyFlag.PARAMETER,
                IncludeKeysFlag.OF_RESTORE,
                AllowIncompleteFlag.PARAMETER)
            .withExample(
                "Restore a backup",
                "binnacle restore cluster.backup --data-dir restored --key-file backup.key")
            .withExample(
                "Restore a backup without keys, before you copy pki",
                "binnacle restore store.backup --data-dir restored"),
        command(
                "verify",
                "Check a backup, or a stopped server's data directory. A backup must be able to"
                    + " rebuild its cluster.",
                CommandSettings.OFFLINE_STORE,
                quiet(VerifyCommand::run),
                Parameter.positional(
                    VerifyCommand.SUBJECT, "Backup file or data directory to verify."),
                BackupKeyFlag.PARAMETER,
                VerifyCommand.PKI,
                AllowIncompleteFlag.PARAMETER)
            .withExample("Verify a backup", "binnacle verify cluster.backup --key-file backup.key")
            .withExample("Verify a data directory", "binnacle verify binnacle-data"));
  }

  /// Commands that move data to another store or cluster, or between this one and etcd.
  static List<CommandDefinition> moves() {
    return List.of(
        command(
                "migrate",
                "Migrate a stopped server's data to another store.",
                CommandSettings.STOPPED_STORE.withEtcdStore(),
                quiet(MigrateCommand::run),
                MigrateCommand.TO)
            .withExample("Migrate to the replicated store", "binnacle migrate --to raft-mapdb")
            .withExample(
                "Migrate another data directory to H2",
                "binnacle migrate --to h2 --data-dir /var/lib/binnacle"),
        command(
                "recover",
                "Recover from permanent quorum loss or damaged files. Turns one stopped server into"
                    + " a new cluster with its last good state. Without --confirm, it only prints a"
                    + " report.",
                CommandSettings.STOPPED_STORE,
                quiet(RecoverCommand::run),
                RecoverCommand.PARAMETERS)
            .withExample("Show the member's state and the confirmation code", "binnacle recover")
            .withExample("Recover the cluster from this member", "binnacle recover --confirm CODE"),
        command(
                "adopt",
                "Take over a store whose keys are lost. Recovers the keys from an external store, or"
                    + " replaces them.",
                CommandSettings.OFFLINE_STORE.withEtcdStore(),
                quiet(AdoptCommand::run),
                AdoptCommand.PARAMETERS)
            .withExample(
                "Recover the keys from the database of binnacle.yaml",
                "binnacle adopt --config binnacle.yaml --key-file backup.key")
            .withExample("Replace the keys of a restored cluster", "binnacle adopt --new-keys"),
        command(
                "bump-revision",
                "Repair a PostgreSQL store that has lost commits. Afterward, no resource version is"
                    + " used twice. Stop all servers first.",
                CommandSettings.STOPPED_STORE,
                quiet(BumpRevisionCommand::run),
                RevisionBump.PARAMETER)
            .withExample(
                "Repair the store after a restore with PostgreSQL's tools",
                "binnacle bump-revision --config binnacle.yaml"),
        command(
                "import",
                "Import an etcd snapshot into an empty data directory. Writes the old control"
                    + " plane's settings to imported.yaml there. With --store-only, all keys are"
                    + " imported unchanged.",
                CommandSettings.IMPORT.withEtcdStore(),
                quiet(ImportCommand::run),
                ImportCommand.PARAMETERS)
            .withExample(
                "Import a kubeadm cluster with its keys and settings",
                "binnacle import --etcd-snapshot snapshot.db --pki pki --static-pods manifests")
            .withExample(
                "Import an etcd that is not used by Kubernetes",
                "binnacle import --etcd-snapshot snapshot.db --store-only --pki pki"),
        command(
                "export",
                "Export a running server or a backup as an etcd snapshot.",
                CommandSettings.CLIENT,
                printingTarget(ExportCommand::run),
                Parameter.positional(BackupCommand.FILE, "Snapshot file to write."),
                ExportCommand.BACKUP,
                AllowIncompleteFlag.OF_EXPORT,
                BackupKeyFlag.PARAMETER)
            .withExample("Export the local server", "binnacle export snapshot.db")
            .withExample(
                "Convert a backup",
                "binnacle export snapshot.db --backup cluster.backup --key-file backup.key"));
  }
}
