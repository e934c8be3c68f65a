package io.binnacle.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AotCacheTest {
  private static final long HEAP = 1L << 30;

  @TempDir Path root;
  private Path jar;
  private Path java;

  @BeforeEach
  void install() throws Exception {
    jar = Files.writeString(root.resolve("binnacle.jar"), "classes");
    java = Files.createDirectories(root.resolve("java"));
    Files.writeString(java.resolve("release"), "JAVA_VERSION=\"25.0.3\"\n");
  }

  private File cache(Path ofJar, long heap) {
    return AotCache.of(ofJar.toFile(), java.toFile(), "durable", heap, Map.of(), root.toString())
        .orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({
    "Linux,'',/home/ann/.cache/binnacle",
    "Linux,/var/cache/ann,/var/cache/ann/binnacle",
    "Linux,relative,/home/ann/.cache/binnacle",
    "Mac OS X,/var/cache/ann,/home/ann/Library/Caches/binnacle"
  })
  void liesWhereTheSystemWantsCaches(String system, String xdg, String folder) {
    assertThat(AotCache.folder(Map.of("XDG_CACHE_HOME", xdg), "/home/ann", system))
        .contains(new File(folder));
  }

  @Test
  void thereIsNoneWithoutAHome() {
    assertThat(AotCache.folder(Map.of(), "?", "Linux")).isEmpty();
    assertThat(AotCache.folder(Map.of(), "?", "Windows 11")).isEmpty();
    assertThat(AotCache.folder(Map.of(), "/not a name: \0", "Linux")).isEmpty();
  }

  @Test
  void aFolderInWhichOthersWriteIsNotTrusted() throws Exception {
    Map<String, String> environment = Map.of("XDG_CACHE_HOME", root.toString());
    assertThat(AotCache.folder(environment, "?", "Linux")).isPresent();
    Path folder = Files.createDirectory(root.resolve("binnacle"));
    assertThat(AotCache.folder(environment, "?", "Linux")).isPresent();
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxrwx"));
    assertThat(AotCache.folder(environment, "?", "Linux")).isEmpty();
  }

  @Test
  void cacheFileThatOthersCanWriteIsNotUsed() throws Exception {
    File cache = cache(jar, HEAP);
    Files.createDirectories(cache.toPath().getParent());
    Files.createFile(cache.toPath());
    Files.setPosixFilePermissions(cache.toPath(), PosixFilePermissions.fromString("rw-r--rw-"));
    assertThat(AotCache.of(jar.toFile(), java.toFile(), "durable", HEAP, Map.of(), root.toString()))
        .isEmpty();
    assertThat(new ServerJvm(List.of(), Map.of()).options(Optional.of(cache), HEAP, "dev"))
        .noneMatch(option -> option.startsWith("-XX:AOTCache"));
  }

  @Test
  void nameDiffersFromCachesWithMachineCode() {
    assertThat(cache(jar, HEAP).getName()).doesNotMatch("binnacle-durable-\\p{XDigit}+\\.aot");
  }

  @Test
  void aCopyWithItsModificationTimeSharesTheCache() throws Exception {
    Path copy = Files.createDirectories(root.resolve("copy")).resolve("binnacle.jar");
    Files.copy(jar, copy);
    FileTime time = FileTime.fromMillis(1_000_000);
    Files.setLastModifiedTime(jar, time);
    assertThat(cache(copy, HEAP)).isNotEqualTo(cache(jar, HEAP));
    Files.setLastModifiedTime(copy, time);
    assertThat(cache(copy, HEAP)).isEqualTo(cache(jar, HEAP));
  }

  @Test
  void anotherBuildJavaOrFormOfPointersHasItsOwn() throws Exception {
    File first = cache(jar, HEAP);
    assertThat(cache(jar, 64L << 30)).isNotEqualTo(first);
    Files.writeString(java.resolve("release"), "JAVA_VERSION=\"25.0.4\"\n");
    File second = cache(jar, HEAP);
    assertThat(second).isNotEqualTo(first);
    Files.writeString(jar, "more classes");
    assertThat(cache(jar, HEAP)).isNotEqualTo(second);
  }
}
