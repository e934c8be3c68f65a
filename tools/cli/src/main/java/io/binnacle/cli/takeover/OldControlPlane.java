package io.binnacle.cli.takeover;

import io.binnacle.settings.Setting;
import io.binnacle.settings.upstream.Program;
import io.binnacle.spi.SpiException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// The settings of the control plane that an import replaces.
///
/// @param source where they were found, for messages
/// @param version such as `1.36`
/// @param notes what the source cannot tell
/// @param isExact whether a flag that the source lacks was certainly not set
public record OldControlPlane(
    String source,
    List<OldProgram> programs,
    Optional<String> version,
    List<String> notes,
    boolean isExact) {
  private static final Pattern MINOR_VERSION = Pattern.compile("(?:^|[:-])v?(1\\.\\d{1,3})\\b");

  public OldControlPlane {
    programs = List.copyOf(programs);
    notes = List.copyOf(notes);
  }

  /// @throws SpiException unless there is a kube-apiserver, and no program twice
  static OldControlPlane of(
      String source, List<OldProgram> programs, Optional<String> version, boolean isExact)
      throws SpiException {
    List<String> notes = new ArrayList<>();
    for (Program program : Program.values()) {
      long count = programs.stream().filter(found -> found.program() == program).count();
      if (count > 1 || (count == 0 && program == Program.API_SERVER)) {
        throw SpiException.misconfigured(
            source + ": must have " + program + " once, but has it " + count + " times");
      }
      if (count == 0) {
        notes.add(source + " has no " + program + ", so its settings are not carried over");
      }
    }
    return new OldControlPlane(source, programs, version, notes, isExact);
  }

  /// Returns the minor version in a text such as `v1.36.3`, or in the tag of an image.
  static Optional<String> versionIn(String text) {
    return MINOR_VERSION
        .matcher(text)
        .results()
        .map(found -> found.group(1))
        .reduce((_, last) -> last);
  }

  Optional<OldProgram> find(Program program) {
    return programs.stream().filter(found -> found.program() == program).findFirst();
  }

  OldProgram apiServer() {
    return find(Program.API_SERVER).orElseThrow();
  }

  /// Returns the version that the cluster has served.
  public Optional<String> servedVersion() {
    return apiServer()
        .valueOf("emulated-version")
        .flatMap(text -> versionIn(text.replace("kube=", "")))
        .or(() -> version);
  }

  /// Returns the cluster's EncryptionConfiguration, if it has one on this machine.
  public Optional<Path> encryptionFile(OldFiles files) {
    return apiServer()
        .valueOf(Setting.ENCRYPTION.providerConfig.key())
        .flatMap(path -> files.existing(apiServer(), path));
  }

  public boolean hasExternalSigner() {
    return apiServer().valueOf(Setting.SERVICE_ACCOUNTS.signingEndpoint.key()).isPresent();
  }

  public boolean hasIssuer() {
    return apiServer().valueOf(Setting.SERVICE_ACCOUNTS.issuer.key()).isPresent();
  }
}
