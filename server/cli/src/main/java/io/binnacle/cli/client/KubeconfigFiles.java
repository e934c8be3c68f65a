package io.binnacle.cli.client;

import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// One kubeconfig, or several merged by client-go's rules: of several clusters, users or contexts
/// with the same name the first is used, and so is the first `current-context`.
///
/// @param files the existing files; not empty
record KubeconfigFiles(List<File> files) {
  record File(Path path, ObjectValue content) {}

  static KubeconfigFiles read(Path file) throws SpiException {
    return new KubeconfigFiles(List.of(readFile(file)));
  }

  /// Missing files are skipped, as long as one exists.
  static KubeconfigFiles readMerged(List<Path> paths) throws SpiException {
    List<File> files = new ArrayList<>();
    for (Path path : paths) {
      if (Files.exists(path)) {
        files.add(readFile(path));
      }
    }
    if (files.isEmpty()) {
      throw SpiException.misconfigured(joined(paths) + ": kubeconfig not found");
    }
    return new KubeconfigFiles(List.copyOf(files));
  }

  private static File readFile(Path file) throws SpiException {
    try {
      if (YamlReader.parse(Files.readAllBytes(file)).value() instanceof ObjectValue content) {
        return new File(file, content);
      }
      throw error(file, "it is not a kubeconfig");
    } catch (NoSuchFileException e) {
      throw error(file, "kubeconfig not found");
    } catch (IOException e) {
      throw error(file, "cannot be read: " + e.getMessage());
    } catch (MalformedException e) {
      throw error(file, String.valueOf(e.getMessage()));
    }
  }

  /// The current context.
  KubeconfigEntry currentContext() throws SpiException {
    String name =
        files.stream()
            .map(file -> file.content().text("current-context").orElse(""))
            .filter(context -> !context.isEmpty())
            .findFirst()
            .orElseThrow(() -> SpiException.misconfigured(names() + ": no current-context is set"));
    return find("contexts", "context", name);
  }

  /// @param list the list, such as `clusters`
  /// @param member the field that contains an item's content, such as `cluster`
  KubeconfigEntry find(String list, String member, String name) throws SpiException {
    for (File file : files) {
      for (Value item : file.content().items(list)) {
        if (item instanceof ObjectValue entry && entry.text("name").orElse("").equals(name)) {
          return new KubeconfigEntry(
              file.path(),
              member + " \"" + name + "\"",
              entry.object(member).orElse(ObjectValue.empty()));
        }
      }
    }
    throw SpiException.misconfigured(names() + ": there is no " + member + " \"" + name + "\"");
  }

  private String names() {
    return joined(files.stream().map(File::path).toList());
  }

  private static String joined(List<Path> paths) {
    return paths.stream().map(Path::toString).collect(Collectors.joining(", "));
  }

  private static SpiException error(Path file, String why) {
    return SpiException.misconfigured(file + ": " + why);
  }
}
