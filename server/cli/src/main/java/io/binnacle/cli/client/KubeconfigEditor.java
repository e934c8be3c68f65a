package io.binnacle.cli.client;

import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.codec.ParsedDocument;
import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.apimachinery.codec.YamlWriter;
import io.binnacle.files.DurableDirectory;
import io.binnacle.files.DurableFile;
import io.binnacle.files.FileErrors;
import io.binnacle.files.OutputPath;
import io.binnacle.files.ReadAccess;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/// Changes a user's kubeconfig under the lock file that kubectl, kind and other users of client-go
/// take. The file is replaced atomically and keeps its mode, its owner and all its fields. As with
/// kubectl, comments are lost.
public final class KubeconfigEditor {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  private final Duration lockTimeout;

  /// @param lockTimeout how long to wait for another program's lock
  public KubeconfigEditor(Duration lockTimeout) {
    this.lockTimeout = lockTimeout;
  }

  /// Computes the new content of a kubeconfig.
  @FunctionalInterface
  public interface Change {
    ObjectValue apply(ObjectValue kubeconfig) throws SpiException;
  }

  /// Returns the content of a file; a missing or empty one has no fields.
  ///
  /// @throws SpiException naming the file, if it is no kubeconfig or a rewrite would lose a part
  public static ObjectValue read(Path file) throws SpiException {
    ParsedDocument parsed;
    try {
      parsed = YamlReader.parseFile(Files.readAllBytes(file));
    } catch (NoSuchFileException e) {
      return ObjectValue.empty();
    } catch (IOException e) {
      throw SpiException.misconfigured(file + ": cannot be read: " + FileErrors.reason(e));
    } catch (MalformedException e) {
      throw invalid(file, String.valueOf(e.getMessage()));
    }
    if (!parsed.duplicates().isEmpty()) {
      throw invalid(file, parsed.duplicates().getFirst() + " is set more than once");
    }
    return switch (parsed.value()) {
      case NullValue _ -> ObjectValue.empty();
      case ObjectValue content -> validated(file, content);
      default -> throw invalid(file, "it is not a YAML mapping");
    };
  }

  private static ObjectValue validated(Path file, ObjectValue content) throws SpiException {
    if (!List.of("", "Config").contains(content.text("kind").orElse(""))) {
      throw invalid(file, "its kind is not Config");
    }
    for (String list : List.of("clusters", "contexts", "users")) {
      Value items = content.get(list).orElse(NullValue.NULL);
      if (items != NullValue.NULL && !(items instanceof ListValue)) {
        throw invalid(file, list + " is not a list");
      }
    }
    return content;
  }

  private static SpiException invalid(Path file, String why) {
    return SpiException.misconfigured(
        file + ": is not a valid kubeconfig, and was not changed: " + why);
  }

  /// Applies a change, and writes the file only if its content differs. Follows symlinks, and
  /// creates a missing file with mode 600.
  public void edit(Path file, Change change) throws SpiException {
    try {
      DurableDirectory.make(
          Objects.requireNonNullElse(file.toAbsolutePath().getParent(), file), ReadAccess.OWNER);
      OutputPath path = OutputPath.resolve(file);
      if (path.type() != OutputPath.Type.FILE) {
        throw new FileSystemException(file.toString(), null, "it is not a regular file");
      }
      // kubectl locks the name that it was given, which can be the link or the target.
      // Sorted, so that two commands take the locks in the same order.
      Set<Path> names = new TreeSet<>(List.of(path.target()));
      path.links().stream().filter(KubeconfigEditor::canLock).forEach(names::add);
      List<Path> locks = new ArrayList<>();
      try {
        for (Path name : names) {
          locks.add(lock(name));
        }
        ObjectValue before = read(file);
        ObjectValue after = change.apply(before);
        if (!after.equals(before)) {
          write(path.target(), after);
        }
      } finally {
        for (Path lock : locks) {
          Files.deleteIfExists(lock);
        }
      }
    } catch (IOException e) {
      throw new ClientException(file + ": cannot be written: " + FileErrors.reason(e, file), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ClientException(file + ": interrupted", e);
    }
  }

  private static boolean canLock(Path name) {
    return Files.isWritable(name.resolveSibling("."));
  }

  private Path lock(Path name) throws IOException, InterruptedException, ClientException {
    Path lock = name.resolveSibling(name.getFileName() + ".lock");
    long deadline = System.nanoTime() + lockTimeout.toNanos();
    while (true) {
      try {
        return Files.createFile(lock);
      } catch (FileAlreadyExistsException e) {
        if (System.nanoTime() - deadline > 0) {
          throw new ClientException(
              name + ": is locked; if no other program is changing it, delete " + lock, e);
        }
        Thread.sleep(POLL_INTERVAL);
      }
    }
  }

  private static void write(Path file, ObjectValue content) throws IOException {
    boolean exists = Files.exists(file);
    if (exists && !Files.isWritable(file)) {
      throw new AccessDeniedException(file.toString());
    }
    Path unfinished = file.resolveSibling(file.getFileName() + ".binnacle.tmp");
    DurableFile.write(
        file,
        unfinished,
        ReadAccess.OWNER,
        out -> {
          out.write(YamlWriter.write(content));
          if (exists) {
            copyAccess(file, unfinished);
          }
        });
  }

  private static void copyAccess(Path from, Path to) throws IOException {
    PosixFileAttributeView copy = Files.getFileAttributeView(to, PosixFileAttributeView.class);
    if (copy == null) {
      return;
    }
    PosixFileAttributes original = Files.readAttributes(from, PosixFileAttributes.class);
    PosixFileAttributes created = copy.readAttributes();
    if (!created.owner().equals(original.owner())) {
      copy.setOwner(original.owner());
    }
    if (!created.group().equals(original.group())) {
      copy.setGroup(original.group());
    }
    copy.setPermissions(original.permissions());
  }
}
