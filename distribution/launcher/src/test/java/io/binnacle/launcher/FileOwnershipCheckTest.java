package io.binnacle.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Cases with other owners and groups need root; `PluginOwnershipTest` has them.
class FileOwnershipCheckTest {
  private Path root;

  @BeforeEach
  void resolveRoot(@TempDir Path directory) throws IOException {
    root = directory.toRealPath();
  }

  private Path directory(String name, String mode) throws IOException {
    Path directory = Files.createDirectory(root.resolve(name));
    return Files.setAttribute(directory, "unix:mode", Integer.parseInt(mode, 8));
  }

  @ParameterizedTest
  @CsvSource({
    "755, 755,",
    "1777, 755,",
    "757, 700, parent",
    "755, 757, parent/child",
    "755, 1757, parent/child"
  })
  void stickyBitProtectsOnlyTheEntriesOfAParent(String parentMode, String mode, String weak)
      throws IOException {
    directory("parent", parentMode);
    assertThat(FileOwnershipCheck.findWeakness(directory("parent/child", mode)).orElse(null))
        .isEqualTo(weak == null ? null : root.resolve(weak) + " is writable by all users");
  }

  @Test
  void checksTheLocationAndTheTargetOfSymlinks() throws IOException {
    Path safe = directory("safe", "755");
    Path shared = directory("shared", "777");
    Path inShared = directory("shared/inner", "755");
    Path fromShared = Files.createSymbolicLink(shared.resolve("link"), safe);
    for (Path target : List.of(inShared, Path.of("../shared/inner"), fromShared)) {
      Path link = Files.createSymbolicLink(safe.resolve("link"), target);
      assertThat(FileOwnershipCheck.findWeakness(link))
          .contains(shared + " is writable by all users");
      Files.delete(link);
    }
    Path link = Files.createSymbolicLink(root.resolve("link"), Path.of("./safe/../safe"));
    assertThat(FileOwnershipCheck.findWeakness(link)).isEmpty();
  }

  @Test
  void symlinkLoopIsNotTrusted() throws IOException {
    Path loop = Files.createSymbolicLink(root.resolve("loop"), Path.of("loop"));
    assertThat(FileOwnershipCheck.findWeakness(loop))
        .contains(loop + " has too many levels of symbolic links");
  }

  @Test
  void missingEntryOfStickyDirectoryCanBeCreatedButIsNotTrusted() throws IOException {
    Path missing = directory("sticky", "1777").resolve("missing/file");
    assertThat(FileOwnershipCheck.isSafeToCreate(missing)).isTrue();
    assertThat(FileOwnershipCheck.findWeakness(missing)).isPresent();
    assertThat(FileOwnershipCheck.isSafeToCreate(directory("shared", "777").resolve("missing")))
        .isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ann  | 1000 | ann:x:1000:1000:::                    | ann:x:1000:               | true
          ann  | 1000 | ann:x:1000:1000:::                    | ann:x:1000:ann            | true
          ann  | 1000 | ann:x:1000:1000:::                    | ann:x:1000:ann,bob        | false
          ann  | 1000 | ann:x:1000:1000::: bob:x:1001:1000::: | ann:x:1000:               | false
          ann  | 1000 | ann:x:1000:1000:::                    | ann:x:1000: b:x:1000:bob  | false
          ann  | 1000 | ann:x:1000:1000:::                    | users:x:1000:             | false
          ann  | 1000 | ann:x:1000:1000:::                    | +                         | false
          ann  | 1000 | +                                     | ann:x:1000:               | false
          root | 0    | root:x:0:0:::                         | root:x:0:                 | false
          """)
  void groupIsPrivateOnlyIfNoOtherUserCanBeInIt(
      String user, int gid, String users, String groups, boolean expected) {
    assertThat(
            UserPrivateGroup.isOf(
                user, gid, List.of(users.split(" ", -1)), List.of(groups.split(" ", -1))))
        .isEqualTo(expected);
  }
}
