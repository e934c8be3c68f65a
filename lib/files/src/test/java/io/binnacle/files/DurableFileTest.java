package io.binnacle.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DurableFileTest {
  @TempDir Path folder;

  private static String permissions(Path path) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
  }

  @Test
  void aFileIsReplacedWholeAndReadByWhomItIsFor() throws Exception {
    Path file = folder.resolve("a");
    DurableFile.write(file, ReadAccess.EVERYBODY, "first");
    assertThat(permissions(file)).isEqualTo("rw-r--r--");
    DurableFile.write(file, ReadAccess.OWNER, "second");
    assertThat(file).hasContent("second");
    assertThat(permissions(file)).isEqualTo("rw-------");
    assertThat(folder).isDirectoryContaining(file::equals).isDirectoryNotContaining("glob:**new");
  }

  @Test
  void aFailedWriteLeavesTheOldFile() throws Exception {
    Path file = Files.writeString(folder.resolve("a"), "old");
    Path unfinished = folder.resolve("a.tmp");
    assertThatThrownBy(
            () ->
                DurableFile.write(
                    file,
                    unfinished,
                    ReadAccess.OWNER,
                    out -> {
                      out.write(1);
                      throw new IOException("the source is gone");
                    }))
        .hasMessage("the source is gone");
    assertThat(file).hasContent("old");
    assertThat(unfinished).doesNotExist();
  }

  @Test
  void aPrivateWriteRemovesTheTemporaryFileOfACrash() throws Exception {
    Path file = folder.resolve("a");
    Path unfinished = Files.writeString(folder.resolve("a.tmp"), "left by a crash");

    DurableFile.writePrivate(file, "new");

    assertThat(file).hasContent("new");
    assertThat(permissions(file)).isEqualTo("rw-------");
    assertThat(unfinished).doesNotExist();
  }

  @Test
  void missingDirectoriesAreCreatedAndOthersKeepTheirPermissions() throws Exception {
    Path there = Files.createDirectory(folder.resolve("there"));
    Files.setPosixFilePermissions(there, PosixFilePermissions.fromString("rwxr-x---"));
    DurableDirectory.make(there.resolve("a/b"), ReadAccess.OWNER);
    assertThat(permissions(there)).isEqualTo("rwxr-x---");
    assertThat(permissions(there.resolve("a"))).isEqualTo("rwx------");
    assertThat(permissions(there.resolve("a/b"))).isEqualTo("rwx------");
    assertThat(DurableDirectory.permissionsIfShared(there)).contains("rwxr-x---");
    DurableDirectory.restrictToOwner(there);
    assertThat(DurableDirectory.permissionsIfShared(there)).isEmpty();
  }
}
