package io.binnacle.cli.takeover;

import io.binnacle.files.TextFile;
import io.binnacle.spi.SpiException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Reads a file with the command lines of a control plane's programs: systemd units, the output of
/// `ps`, or a shell script.
public final class FlagsFile {
  private FlagsFile() {}

  /// @throws SpiException naming the file, and the line if one is at fault
  public static OldControlPlane read(Path file) throws SpiException {
    List<String> lines = TextFile.read(file).lines().toList();
    List<OldProgram> programs = new ArrayList<>();
    try {
      for (OldCommand command : commands(lines)) {
        command.program().ifPresent(programs::add);
      }
    } catch (LineException e) {
      throw SpiException.misconfigured(file + ":" + e.line() + ": " + e.getMessage());
    }
    return OldControlPlane.of(file.toString(), programs, Optional.empty(), /* isExact= */ false);
  }

  private static List<OldCommand> commands(List<String> lines) throws LineException {
    if (SystemdUnits.isUnit(lines)) {
      return SystemdUnits.commands(lines);
    }
    return ProcessList.isProcessList(lines)
        ? ProcessList.commands(lines)
        : ShellScript.commands(lines);
  }
}
