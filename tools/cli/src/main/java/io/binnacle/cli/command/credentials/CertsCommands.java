package io.binnacle.cli.command.credentials;

import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.command.Parameter;
import io.binnacle.cli.command.TargetServer;
import io.binnacle.cli.command.TextTable;
import io.binnacle.cli.datadirectory.DataDirectory;
import io.binnacle.cli.error.CommandErrors;
import io.binnacle.cluster.keys.AcceptedNewKeys;
import io.binnacle.cluster.keys.KeyDirectory;
import io.binnacle.cluster.keys.SharedKey;
import io.binnacle.process.ExitStatus;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.spi.SpiException;
import io.binnacle.tls.CaRenewal;
import io.binnacle.tls.CertificateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.security.auth.x500.X500Principal;

/// Lists, renews and creates the certificates of a data directory, which a server may be using.
public final class CertsCommands {
  /// Certificates that expire within this time are renewed: all of them.
  private static final Duration LONGER_THAN_ANY_VALIDITY = Duration.ofDays(36_500);

  /// Java prints attributes that RFC 2253 has no name for in hexadecimal, such as a member's id.
  private static final Map<String, String> ATTRIBUTE_NAMES = Map.of("2.5.4.5", "SERIALNUMBER");

  private static final String KEYS =
      "ca, peer-ca, front-proxy-ca, etcd/ca, sa, secrets-encryption or backup";

  public static final Parameter KEY_NAMES =
      Parameter.oneOrMore("KEY", "Key to create: " + KEYS + ".");

  private CertsCommands() {}

  /// Prints one line per certificate: name, subject, expiry, days left.
  public static int list(CommandCall call) throws SpiException {
    Path data = directory(call);
    Instant now = call.clock().instant();
    TextTable table = new TextTable();
    for (CertificateFiles.NamedCertificate named : CertificateFiles.list(data.resolve("pki"))) {
      X509Certificate certificate = named.certificate();
      Instant end = certificate.getNotAfter().toInstant();
      table.add(
          named.name(),
          certificate.getSubjectX500Principal().getName(X500Principal.RFC2253, ATTRIBUTE_NAMES),
          end.toString(),
          CaRenewal.whyInvalid(certificate, now)
              .orElse(Duration.between(now, end).toDays() + " days"));
    }
    table.print(call.out());
    invalidCas(data, now).ifPresent(call::warn);
    return ExitStatus.CLEAN;
  }

  /// Renews all certificates but those of the CAs; a running server reloads them by itself.
  public static int renew(CommandCall call) throws SpiException {
    Path data = directory(call);
    Optional<String> invalid = invalidCas(data, call.clock().instant());
    if (invalid.isPresent()) {
      throw CommandErrors.failure(invalid.get());
    }
    CertificateFiles.renew(data, call.clock(), LONGER_THAN_ANY_VALIDITY)
        .forEach(name -> call.print(name + " is renewed"));
    return ExitStatus.CLEAN;
  }

  private static Optional<String> invalidCas(Path data, Instant now) throws SpiException {
    List<String> problems = new ArrayList<>();
    for (CertificateFiles.NamedCertificate named : CertificateFiles.list(data.resolve("pki"))) {
      CaRenewal.whyInvalid(named.certificate(), now)
          .filter(_ -> named.isCa())
          .ifPresent(why -> problems.add("the CA in " + named.name() + ".crt " + why));
    }
    return problems.isEmpty()
        ? Optional.empty()
        : Optional.of(String.join("; ", problems) + "; " + CaRenewal.REMEDY);
  }

  /// Renews the CAs that are not valid now or expire soon, with their keys.
  public static int renewCas(CommandCall call) throws SpiException {
    Path data = directory(call);
    new KeyDirectory(data, Set.of()).requireUsable(/* hasStore= */ false);
    List<String> renewed = CaRenewal.renew(data, call.clock());
    renewed.forEach(name -> call.print(name + " is renewed"));
    call.print(
        renewed.isEmpty()
            ? "all CAs are valid for at least 30 more days; nothing is changed"
            : "restart the server, and replace all copies of ca.crt and admin.kubeconfig");
    return ExitStatus.CLEAN;
  }

  /// Creates the missing files of shared keys, which a server with data never does by itself.
  public static int create(CommandCall call) throws SpiException {
    Set<SharedKey> keys = EnumSet.noneOf(SharedKey.class);
    for (String name : call.arguments().words(KEY_NAMES.name())) {
      keys.add(
          SharedKey.of(name)
              .filter(key -> key != SharedKey.ROTATION)
              .orElseThrow(() -> CommandErrors.usage("\"" + name + "\" is not " + KEYS)));
    }
    Path data = TargetServer.requireDataDirectory(call.configuration(), call.environment());
    String source = call.configuration().sourceOf(Setting.DATA_DIR);
    if (!DataDirectory.hasStore(data) || DataDirectory.isLeftover(data)) {
      throw CommandErrors.usage(
          source
              + ": there is no store in "
              + data
              + "; a server creates its keys at first startup");
    }
    try (DataDirectory _ = DataDirectory.open(data, source)) {
      for (SharedKey key : keys) {
        create(key, data.resolve("pki"), call);
        new AcceptedNewKeys(data).add(Set.of(key));
      }
    } catch (IOException e) {
      throw CommandErrors.fileFailure(data + ": cannot release the lock", e);
    }
    return ExitStatus.CLEAN;
  }

  private static void create(SharedKey key, Path pki, CommandCall call) throws SpiException {
    List<Path> files = key.files().stream().map(pki::resolve).toList();
    List<Path> missing = files.stream().filter(Files::notExists).toList();
    if (missing.isEmpty()) {
      throw CommandErrors.usage(files.getFirst() + ": exists; to replace it, move it away first");
    }
    if (key != SharedKey.SERVICE_ACCOUNTS && !missing.contains(files.getLast())) {
      throw CommandErrors.usage(
          files.getLast() + ": cannot get a new key; to create a new CA, move it away first");
    }
    key.createIfMissing(pki, call.clock());
    missing.forEach(file -> call.print(file + " is created"));
  }

  private static Path directory(CommandCall call) throws SpiException {
    Configuration configuration = call.configuration();
    Path data = TargetServer.requireDataDirectory(configuration, call.environment());
    if (!Files.exists(data.resolve("pki").resolve("ca.crt"))) {
      throw CommandErrors.usage(
          configuration.sourceOf(Setting.DATA_DIR)
              + ": there are no certificates in "
              + data
              + "; a server creates them at first startup");
    }
    return data;
  }
}
