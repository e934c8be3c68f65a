package io.binnacle.files.kubeconfig;

import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.codec.ParsedDocument;
import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.files.FileErrors;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One kubeconfig, or several merged by client-go's rules: the first file that has a cluster, user
/// or context defines it, and so does the first `current-context`. Immutable.
///
/// Each [SpiException] names the file and what is wrong with it.
public final class KubeconfigFiles {
  private record File(Path path, ObjectValue content) {}

  private final List<File> files;
  private final Optional<String> selectedContext;

  private KubeconfigFiles(List<File> files) {
    this(files, Optional.empty());
  }

  private KubeconfigFiles(List<File> files, Optional<String> selectedContext) {
    this.files = List.copyOf(files);
    this.selectedContext = selectedContext;
  }

  public static KubeconfigFiles read(Path file) throws SpiException {
    return readMerged(List.of(file));
  }

  /// Missing files are skipped, as long as one exists.
  public static KubeconfigFiles readMerged(List<Path> paths) throws SpiException {
    List<File> files = new ArrayList<>();
    for (Path path : paths) {
      Optional<byte[]> yaml = bytes(path);
      if (yaml.isPresent()) {
        files.add(parseFirstDocument(path, yaml.get()));
      }
    }
    if (files.isEmpty()) {
      throw SpiException.misconfigured(joined(paths) + ": kubeconfig not found");
    }
    return new KubeconfigFiles(files);
  }

  /// Parses a kubeconfig that is in memory.
  ///
  /// @param source the name for messages
  public static KubeconfigFiles parse(Path source, String text) throws SpiException {
    return new KubeconfigFiles(
        List.of(parseFirstDocument(source, text.getBytes(StandardCharsets.UTF_8))));
  }

  /// Reads a file that a server wrote. Whoever can write to its directory must not be able to have
  /// this process run a program, or send one of its files to a server.
  public static KubeconfigFiles readGenerated(Path file) throws SpiException {
    KubeconfigFiles kubeconfig = read(file);
    rejectFields(kubeconfig.currentCluster(), "certificate-authority");
    rejectFields(
        kubeconfig.currentUser(),
        "exec",
        "auth-provider",
        "tokenFile",
        "client-certificate",
        "client-key");
    return kubeconfig;
  }

  private static void rejectFields(KubeconfigEntry entry, String... fields) throws SpiException {
    for (String field : fields) {
      if (entry.content().has(field)) {
        throw entry.error(
            field
                + " is set, which a server never writes; if you trust the file, use --kubeconfig");
      }
    }
  }

  /// Returns the content of a file that is to be rewritten; a missing file has no fields.
  ///
  /// @throws SpiException also if a rewrite would lose a part of the file
  public static ObjectValue readForUpdate(Path file) throws SpiException {
    Optional<byte[]> yaml = bytes(file);
    if (yaml.isEmpty()) {
      return ObjectValue.empty();
    }
    try {
      ParsedDocument parsed = YamlReader.parseFileForRewrite(yaml.get());
      if (!parsed.duplicates().isEmpty()) {
        throw new MalformedException(parsed.duplicates().getFirst() + " is set more than once");
      }
      return content(parsed);
    } catch (MalformedException e) {
      throw error(file, "is not a valid kubeconfig, and was not changed: " + e.getMessage());
    }
  }

  private static Optional<byte[]> bytes(Path file) throws SpiException {
    try {
      return Optional.of(Files.readAllBytes(file));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    } catch (IOException e) {
      throw error(file, "cannot be read: " + FileErrors.reason(e));
    }
  }

  /// Ignores further documents, as client-go does.
  private static File parseFirstDocument(Path file, byte[] yaml) throws SpiException {
    try {
      return new File(file, content(YamlReader.parseFirstOfFile(yaml)));
    } catch (MalformedException e) {
      throw error(file, String.valueOf(e.getMessage()));
    }
  }

  private static ObjectValue content(ParsedDocument parsed) throws MalformedException {
    ObjectValue content =
        switch (parsed.value()) {
          case NullValue _ -> ObjectValue.empty();
          case ObjectValue object -> object;
          default -> throw new MalformedException("it is not a YAML mapping");
        };
    if (!List.of("", "Config").contains(content.text("kind").orElse(""))) {
      throw new MalformedException("its kind is not Config");
    }
    for (String list : List.of("clusters", "contexts", "users")) {
      Value items = content.get(list).orElse(NullValue.NULL);
      if (items != NullValue.NULL && !(items instanceof ListValue)) {
        throw new MalformedException(list + " is not a list");
      }
    }
    return content;
  }

  /// Returns all fields of the first file.
  public ObjectValue content() {
    return files.getFirst().content();
  }

  /// Returns the files with another current context; empty if they have none with this name.
  public Optional<KubeconfigFiles> selecting(String context) throws SpiException {
    return find("context", context).map(_ -> new KubeconfigFiles(files, Optional.of(context)));
  }

  public KubeconfigEntry currentContext() throws SpiException {
    String name = currentContextName().orElseThrow(() -> error("no current-context is set"));
    return require("context", name);
  }

  /// Returns the current context; empty if none is set, or it does not exist.
  public Optional<KubeconfigEntry> findCurrentContext() throws SpiException {
    Optional<String> name = currentContextName();
    return name.isPresent() ? find("context", name.get()) : Optional.empty();
  }

  /// Returns the name of the current context, which need not exist.
  public Optional<String> currentContextName() {
    Stream<String> written =
        files.stream().flatMap(file -> file.content().text("current-context").stream());
    return Stream.concat(selectedContext.stream(), written)
        .filter(name -> !name.isEmpty())
        .findFirst();
  }

  public KubeconfigEntry currentCluster() throws SpiException {
    return require("cluster", currentContext().text("cluster").orElse(""));
  }

  /// Returns the user of the current context, which has no fields if the context names none.
  public KubeconfigEntry currentUser() throws SpiException {
    KubeconfigEntry context = currentContext();
    Optional<String> name = context.text("user");
    return name.isPresent()
        ? require("user", name.get())
        : find("user", "")
            .orElse(new KubeconfigEntry(context.file(), "user \"\"", ObjectValue.empty()));
  }

  /// Returns the clusters by name, in the order of the files.
  public SequencedMap<String, KubeconfigEntry> clusters() throws SpiException {
    return entries("cluster");
  }

  /// Returns the users by name, in the order of the files.
  public SequencedMap<String, KubeconfigEntry> users() throws SpiException {
    return entries("user");
  }

  private KubeconfigEntry require(String type, String name) throws SpiException {
    return find(type, name).orElseThrow(() -> error("there is no " + describe(type, name)));
  }

  private Optional<KubeconfigEntry> find(String type, String name) throws SpiException {
    return Optional.ofNullable(entries(type).get(name));
  }

  private SequencedMap<String, KubeconfigEntry> entries(String type) throws SpiException {
    SequencedMap<String, KubeconfigEntry> entries = new LinkedHashMap<>();
    for (File file : files) {
      Set<String> names = new HashSet<>();
      for (ObjectValue item : file.content().objects(type + "s")) {
        String name = new KubeconfigEntry(file.path(), type + "s", item).text("name").orElse("");
        if (!names.add(name)) {
          throw error(file.path(), describe(type, name) + " is defined more than once");
        }
        entries.putIfAbsent(
            name,
            new KubeconfigEntry(
                file.path(), describe(type, name), item.object(type).orElse(ObjectValue.empty())));
      }
    }
    return entries;
  }

  private static String describe(String type, String name) {
    return type + " \"" + name + "\"";
  }

  private static String joined(List<Path> paths) {
    return paths.stream().map(Path::toString).collect(Collectors.joining(", "));
  }

  private SpiException error(String why) {
    return SpiException.misconfigured(joined(files.stream().map(File::path).toList()) + ": " + why);
  }

  private static SpiException error(Path file, String why) {
    return SpiException.misconfigured(file + ": " + why);
  }
}
