package io.binnacle.cli.commandline;

import static io.binnacle.cli.command.Command.printingTarget;
import static io.binnacle.cli.commandline.CommandDefinition.command;
import static io.binnacle.cli.commandline.CommandDefinition.group;

import io.binnacle.cli.command.cluster.RotateCommands;
import io.binnacle.cli.command.credentials.AddNodesCommand;
import io.binnacle.cli.command.credentials.CertsCommands;
import io.binnacle.cli.command.credentials.CreateKubeconfigCommand;
import io.binnacle.cli.command.credentials.CreateTokenCommand;
import io.binnacle.cli.command.credentials.EtcdClientCertificateCommand;
import io.binnacle.cli.command.credentials.KubeconfigCommand;
import java.util.List;

/// The commands that create and manage kubeconfigs, tokens and certificates.
final class CredentialCommandTable {
  private CredentialCommandTable() {}

  static List<CommandDefinition> credentials() {
    return List.of(
        command(
                "kubeconfig",
                "Print the admin kubeconfig, or create a kubeconfig for a user.",
                CommandSettings.CLIENT,
                KubeconfigCommand::run)
            .withExample("Print the admin kubeconfig", "binnacle kubeconfig")
            .withExample(
                "Print the admin kubeconfig of another data directory",
                "binnacle kubeconfig --data-dir /var/lib/binnacle")
            .withSubcommands(
                command(
                        "create",
                        "Create a kubeconfig for a user or a service account.",
                        CommandSettings.CLIENT,
                        printingTarget(CreateKubeconfigCommand::run),
                        CreateKubeconfigCommand.PARAMETERS)
                    .withExample(
                        "Give a user access for a year",
                        "binnacle kubeconfig create --user ann --group devs --output"
                            + " ann.kubeconfig")
                    .withExample(
                        "Act as a service account of a named cluster for a day",
                        "binnacle kubeconfig create --context demo --service-account shop/operator"
                            + " --duration 24h"),
                command(
                        "add-nodes",
                        "Add a context for each server of the cluster to a kubeconfig.",
                        CommandSettings.CLIENT,
                        AddNodesCommand::run,
                        AddNodesCommand.FILE)
                    .withExample(
                        "Add the contexts to a copy of the admin kubeconfig",
                        "binnacle kubeconfig add-nodes all.kubeconfig")),
        group(
            "token",
            "Create bearer tokens for users and service accounts.",
            command(
                    "create",
                    "Create a service account token, or a static token for a user.",
                    CommandSettings.TOKENS,
                    printingTarget(CreateTokenCommand::run),
                    CreateTokenCommand.PARAMETERS)
                .withExample(
                    "Request a short-lived service account token",
                    "binnacle token create --service-account default/builder --duration 10m")
                .withExample(
                    "Add a static token to a token file",
                    "binnacle token create --user ann --group devs --token-auth-file"
                        + " tokens.csv")));
  }

  static CommandDefinition certs() {
    return group(
        "certs",
        "List, renew and create certificates, and rotate the CAs.",
        command(
                "list",
                "List the certificates with their subject, expiry date and days left.",
                CommandSettings.CLIENT,
                CertsCommands::list)
            .withExample("Check when the certificates expire", "binnacle certs list"),
        command(
                "renew",
                "Renew all certificates except the CAs. A running server reloads them.",
                CommandSettings.CLIENT,
                CertsCommands::renew)
            .withExample("Renew the certificates", "binnacle certs renew"),
        command(
                "renew-ca",
                "Renew the CAs that have expired, expire within 30 days or are not valid yet. They"
                    + " keep their keys, and no server has to run.",
                CommandSettings.CLIENT,
                CertsCommands::renewCas)
            .withExample("Repair CAs from a wrong clock", "binnacle certs renew-ca"),
        command(
                "create",
                "Create the missing files of a stopped server's shared keys. Use it only if no"
                    + " other server and no backup has them: a new key invalidates credentials.",
                CommandSettings.CLIENT,
                CertsCommands::create,
                CertsCommands.KEY_NAMES)
            .withExample(
                "Replace a lost key for service account tokens", "binnacle certs create sa"),
        command(
                "etcd-client",
                "Create a client certificate and key for the etcd API. The certificate cannot"
                    + " be revoked and is not renewed.",
                CommandSettings.CLIENT,
                EtcdClientCertificateCommand::run,
                EtcdClientCertificateCommand.PARAMETERS)
            .withExample(
                "Create certs/coredns.crt and certs/coredns.key",
                "binnacle certs etcd-client coredns --out-dir certs")
            .withExample(
                "Let a client read Kubernetes objects as they are stored",
                "binnacle certs etcd-client auditor --out-dir certs --objects stored --duration"
                    + " 720h"),
        rotate());
  }

  private static CommandDefinition rotate() {
    return group(
        "rotate",
        "Rotate the CAs of a running cluster: start, switch, then finish.",
        command(
                "start",
                "Create new CAs, which all servers trust alongside the old ones.",
                CommandSettings.CLIENT,
                printingTarget(RotateCommands::start))
            .withExample("Start a rotation", "binnacle certs rotate start"),
        command(
                "switch",
                "Reissue all certificates from the new CAs. Certificates from the old CAs stay"
                    + " valid.",
                CommandSettings.CLIENT,
                printingTarget(RotateCommands::switchOver))
            .withExample("Switch to the new CAs", "binnacle certs rotate switch"),
        command(
                "finish",
                "Remove the old CAs. Certificates that they issued are rejected from then on.",
                CommandSettings.CLIENT,
                printingTarget(RotateCommands::finish),
                RotateCommands.UNUSED_FOR)
            .withExample("Finish the rotation", "binnacle certs rotate finish")
            .withExample(
                "Finish even if clients still use old certificates",
                "binnacle certs rotate finish --unused-for 0s"),
        command(
                "cancel",
                "Cancel a rotation before the switch, and remove the new CAs.",
                CommandSettings.CLIENT,
                printingTarget(RotateCommands::cancel))
            .withExample("Cancel the rotation", "binnacle certs rotate cancel"),
        command(
                "status",
                "Show the rotation phase, each server's progress, and clients of the old CA.",
                CommandSettings.CLIENT,
                RotateCommands::status)
            .withExample("Check the progress of a rotation", "binnacle certs rotate status"));
  }
}
