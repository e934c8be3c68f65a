package io.binnacle.cli.command.kit;

import io.binnacle.cli.error.CommandErrors;
import io.binnacle.files.DurableFile;
import io.binnacle.files.ReadAccess;
import io.binnacle.process.JarLocation;
import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/// Reads `binnacle-kits.zip` next to the jar, which has the Maven artifacts and the examples.
final class KitArchive {
  private KitArchive() {}

  /// Returns the files below a directory of the archive, by their paths within that.
  static SortedMap<String, byte[]> read(String directory) throws SpiException {
    Path jar = JarLocation.file();
    Path file =
        jar.resolveSibling(
            String.valueOf(jar.getFileName()).replaceFirst("(\\.jar)?$", "-kits.zip"));
    if (!Files.isRegularFile(file)) {
      throw CommandErrors.failure(
          file
              + " is missing; use the installed command, or build the file with \"mvn package"
              + " -DskipTests\"");
    }
    String prefix = directory + "/";
    SortedMap<String, byte[]> files = new TreeMap<>();
    try (ZipFile zip = new ZipFile(file.toFile())) {
      for (ZipEntry entry : Collections.list(zip.entries())) {
        if (entry.getName().startsWith(prefix)) {
          files.put(
              entry.getName().substring(prefix.length()), zip.getInputStream(entry).readAllBytes());
        }
      }
    } catch (IOException e) {
      throw CommandErrors.fileFailure("cannot read " + file, e);
    }
    return files;
  }

  /// Writes files below a directory. Scripts become executable.
  static void write(Map<String, byte[]> files, Path directory) throws IOException {
    for (Map.Entry<String, byte[]> entry : files.entrySet()) {
      Path file = directory.resolve(entry.getKey());
      byte[] content = entry.getValue();
      Files.createDirectories(file.getParent());
      Path unfinished = file.resolveSibling(file.getFileName() + ".tmp");
      DurableFile.write(file, unfinished, ReadAccess.EVERYBODY, out -> out.write(content));
      if (content.length > 1 && content[0] == '#' && content[1] == '!') {
        file.toFile().setExecutable(true, /* ownerOnly= */ false);
      }
    }
  }
}
