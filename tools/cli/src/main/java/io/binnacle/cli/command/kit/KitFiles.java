package io.binnacle.cli.command.kit;

import io.binnacle.cli.error.CommandErrors;
import io.binnacle.process.JarLocation;
import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/// Reads the sources of the test kits, which the build copies from `kits/clients` into the jar.
final class KitFiles {
  private KitFiles() {}

  /// Returns the texts of a kit's files and of `LICENSE`, by their paths within the kit.
  static SortedMap<String, String> read(String kit) throws SpiException {
    String prefix = "META-INF/kits/" + kit + "/";
    SortedMap<String, String> files = new TreeMap<>();
    try (ZipFile jar = new ZipFile(JarLocation.file().toFile())) {
      for (ZipEntry entry : Collections.list(jar.entries())) {
        if (entry.getName().startsWith(prefix) && !entry.isDirectory()) {
          files.put(entry.getName().substring(prefix.length()), text(jar, entry));
        }
      }
      if (files.isEmpty()) {
        throw CommandErrors.failure(JarLocation.file() + " has no test kits; use binnacle.jar");
      }
      files.put("LICENSE", text(jar, jar.getEntry("META-INF/LICENSE")));
    } catch (IOException e) {
      throw CommandErrors.fileFailure("cannot read the test kits in " + JarLocation.file(), e);
    }
    return files;
  }

  private static String text(ZipFile jar, ZipEntry entry) throws IOException {
    return new String(jar.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8);
  }
}
