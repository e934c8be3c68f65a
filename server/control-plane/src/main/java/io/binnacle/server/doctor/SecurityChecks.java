package io.binnacle.server.doctor;

import io.binnacle.cluster.doctor.Check;
import io.binnacle.cluster.doctor.Finding;
import io.binnacle.cluster.doctor.Severity;
import io.binnacle.encryption.Encryption;
import io.binnacle.server.options.EtcdEndpointOptions;
import io.binnacle.server.options.ServerOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Finds insecure settings. Defaults that are merely not hardened are advice, so that they do not
/// change the exit status of `doctor`.
final class SecurityChecks {
  private static final Check CHECK = Check.INSECURE_SETTING;

  private SecurityChecks() {}

  static List<Finding> of(EffectiveExtensions extensions, Encryption encryption) {
    ServerOptions options = extensions.options();
    List<Finding> findings = new ArrayList<>();
    if (options.maintenance().backups().filter(backups -> backups.key().isEmpty()).isPresent()) {
      findings.add(
          CHECK
              .info(
                  "scheduled backups are not encrypted",
                  "remove --backup-include-keys=false, or set --backup-key-file")
              .about("backup-encryption"));
    }
    if (options.etcd().filter(EtcdEndpointOptions::hasInsecurePort).isPresent()) {
      findings.add(
          CHECK
              .warning(
                  "every local user can use the etcd API without a certificate",
                  "remove --etcd-insecure-port, and create client certificates with \"binnacle certs etcd-client\"")
              .about("etcd-insecure-port"));
    }
    if (options.isStoreOnly()) {
      return findings;
    }
    List<String> authenticators = EffectiveExtensions.names(options.authenticators());
    extensions
        .authorizers()
        .flatMap(authorizers -> authorization(authorizers, options))
        .ifPresent(finding -> findings.add(finding.about("authorization")));
    if (options.kubelets().isInsecure()) {
      findings.add(
          CHECK
              .info(
                  "the certificates of kubelets are not verified",
                  "set serverTLSBootstrap: true on the kubelets, approve their CSRs, and remove"
                      + " --kubelet-insecure-tls")
              .about("kubelet-insecure-tls"));
    }
    if (authenticators.contains("token-file") || authenticators.contains("password-file")) {
      findings.add(
          CHECK
              .info(
                  "static tokens or passwords are accepted, and they never expire",
                  "use OIDC or short-lived certificates instead of --token-auth-file and"
                      + " --basic-auth-file")
              .about("static-credentials"));
    }
    if (encryption.isOff()) {
      boolean isIntended = options.peers().isEmpty() || options.encryption().acceptsPlainSecrets();
      findings.add(
          CHECK
              .finding(
                  isIntended ? Severity.INFO : Severity.WARNING,
                  "Secrets are not encrypted at rest",
                  "restart each server with --encrypt-secrets, and run \"binnacle secrets"
                      + " reencrypt\"; to accept plain text, set --encrypt-secrets=false")
              .about("secret-encryption"));
    }
    if (options.audit().policy().isEmpty()) {
      findings.add(
          CHECK
              .info("audit logging is disabled", "set --audit-policy-file and --audit-log-path")
              .about("audit"));
    }
    return findings;
  }

  private static Optional<Finding> authorization(List<String> authorizers, ServerOptions options) {
    String remedy = "use the authorizers Node and RBAC: --authorization-mode Node,RBAC";
    if (authorizers.contains("always-allow")) {
      // A section can limit anonymous requests to some paths, or disable them.
      boolean isOpenToAll =
          options.authenticators().stream()
              .anyMatch(choice -> choice.name().equals("anonymous") && choice.section().isEmpty());
      return Optional.of(
          isOpenToAll
              ? CHECK.critical(
                  "the AlwaysAllow authorizer lets anyone do everything, without credentials",
                  remedy)
              : CHECK.warning(
                  "the AlwaysAllow authorizer lets every authenticated user do everything",
                  remedy));
    }
    return options.peers().isPresent() && !authorizers.contains("node")
        ? Optional.of(
            CHECK.info("kubelets are not limited to the objects of their own node", remedy))
        : Optional.empty();
  }
}
