package io.binnacle.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PathParserTest {
  private static final Path HOME = Path.of(System.getProperty("user.home"));

  @Test
  void theHomeDirectoryIsFoundWhereNoShellWroteIt() {
    assertThat(PathParser.parse("~/data")).isEqualTo(HOME.resolve("data"));
    assertThat(PathParser.parse("~")).isEqualTo(HOME);
    assertThat(PathParser.parse("~x/data")).isEqualTo(Path.of("~x/data"));
    assertThat(PathParser.parse("a/~/b")).isEqualTo(Path.of("a/~/b"));
  }

  @Test
  void anExistingFileIsAcceptedWithAnyName(@TempDir Path folder) throws Exception {
    Path odd = Files.createDirectory(folder.resolve("d\uFFFDt"));
    assertThat(PathParser.parse(odd.toString())).isEqualTo(odd);
  }

  @Test
  void aNameThatTheLocaleLostIsRejected() {
    // What Java makes of the arguments with LC_ALL=C.
    assertThatThrownBy(() -> PathParser.parse("d\uFFFD\uFFFDt"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("LC_ALL=C.UTF-8");
    assertThatThrownBy(() -> PathParser.parse("a\0b")).hasMessageContaining("is not a valid file");
    assertThatThrownBy(() -> PathParser.parse("")).hasMessage("the path is empty");
  }

  @Test
  void aFailureIncludesItsReason() {
    assertThat(FileErrors.reason(new AccessDeniedException("/data")))
        .isEqualTo("permission denied");
    assertThat(FileErrors.reason(new FileSystemException("/data", null, "Read-only file system")))
        .isEqualTo("read-only file system");
    assertThat(FileErrors.reason(new IOException())).isEqualTo("IOException");
    assertThatThrownBy(() -> Files.readString(Path.of("none")))
        .isInstanceOfSatisfying(
            NoSuchFileException.class,
            e ->
                assertThat(FileErrors.reason(e, Path.of("none")))
                    .isEqualTo("there is no such file or directory"));
    assertThat(FileErrors.reason(new AccessDeniedException("/data"), Path.of("/data/a")))
        .isEqualTo("permission denied: /data");
  }
}
