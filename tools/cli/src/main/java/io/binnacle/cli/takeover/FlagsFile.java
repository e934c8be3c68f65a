package io.binnacle.cli.takeover;

import io.binnacle.files.TextFile;
import io.binnacle.settings.upstream.GivenFlag;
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
      boolean isElsewhere = SystemdUnits.isUnit(lines) || ProcessList.isProcessList(lines);
      for (FlagsFileCommand command : commands(lines)) {
        isElsewhere |= command.mayChangeDirectory();
        Optional<OldProgram> program = command.program();
        if (program.isPresent() && isElsewhere) {
          requireAbsolutePaths(program.get(), command.line());
        }
        program.ifPresent(programs::add);
      }
    } catch (FlagsFileException e) {
      throw SpiException.misconfigured(file + ":" + e.line() + ": " + e.getMessage());
    }
    return OldControlPlane.of(file.toString(), programs, Optional.empty(), /* isExact= */ false);
  }

  /// A relative path would select a file in the directory of the import, such as another CA.
  private static void requireAbsolutePaths(OldProgram program, int line) throws FlagsFileException {
    for (GivenFlag flag : program.flags()) {
      // "-" is standard output, and "@" begins an abstract socket.
      if (SettingsTranslation.pathsIn(flag).stream().anyMatch(path -> !path.matches("-?|[/@].*"))) {
        throw new FlagsFileException(
            line,
            "--%s has a relative path, but the program may have run in another directory than the import; write the absolute path"
                .formatted(flag.name()));
      }
    }
  }

  private static List<FlagsFileCommand> commands(List<String> lines) throws FlagsFileException {
    if (SystemdUnits.isUnit(lines)) {
      return SystemdUnits.commands(lines);
    }
    return ProcessList.isProcessList(lines)
        ? ProcessList.commands(lines)
        : ShellScript.commands(lines);
  }
}
