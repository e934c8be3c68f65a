package io.binnacle.server.manifests;

import io.binnacle.files.FileErrors;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds and reads the files of manifests.
final class ManifestFiles {
  private static final Pattern EXTENSION = Pattern.compile("(?i).*\\.(ya?ml|json)");

  private ManifestFiles() {}

  /// Returns the objects of a file, or of the files below a directory in the order of their paths.
  static List<ManifestObject> read(Path path) throws ManifestException {
    List<ManifestObject> objects = new ArrayList<>();
    for (Path file : Files.isDirectory(path) ? filesBelow(path) : List.of(path)) {
      objects.addAll(ManifestReader.read(file.toString(), text(file)));
    }
    return objects;
  }

  private static List<Path> filesBelow(Path directory) throws ManifestException {
    List<Path> entries;
    try (Stream<Path> listed = Files.list(directory)) {
      entries = listed.sorted().toList();
    } catch (IOException e) {
      throw unreadable(directory, e);
    }
    List<Path> files = new ArrayList<>();
    for (Path entry : entries) {
      String name = String.valueOf(entry.getFileName());
      // Hidden entries are .git, editors' files, and the second copy in a mounted ConfigMap.
      if (name.startsWith(".")) {
        continue;
      }
      if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
        files.addAll(filesBelow(entry));
      } else if (EXTENSION.matcher(name).matches()) {
        files.add(entry);
      }
    }
    return files;
  }

  /// Windows PowerShell redirects output as UTF-16 with a byte-order mark.
  private static String text(Path file) throws ManifestException {
    try {
      byte[] bytes = Files.readAllBytes(file);
      boolean isUtf16 = bytes.length > 0 && (bytes[0] == (byte) 0xff || bytes[0] == (byte) 0xfe);
      Charset charset = isUtf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
      String text = charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
      return text.startsWith("\uFEFF") ? text.substring(1) : text;
    } catch (CharacterCodingException e) {
      throw new ManifestException(file.toString(), "is not UTF-8 or UTF-16 text; save it as UTF-8");
    } catch (IOException e) {
      throw unreadable(file, e);
    }
  }

  private static ManifestException unreadable(Path path, IOException failure) {
    return new ManifestException(
        path.toString(), "cannot read the manifests: " + FileErrors.reason(failure));
  }
}
