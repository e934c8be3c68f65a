package io.binnacle.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BundledRuntimeTest {
  @TempDir Path home;

  @Test
  void anIncludedCacheFitsOnlyItsRuntimeAndTheUnchangedJar() throws Exception {
    File jar = Files.createFile(home.resolve("binnacle.jar")).toFile();
    File runtime = Files.createDirectory(home.resolve("runtime")).toFile();
    Path caches = Files.createDirectory(home.resolve("aot"));
    File cache = Files.createFile(caches.resolve("durable.aot")).toFile();
    Files.writeString(caches.resolve("jar-modified"), "1700000000\n");
    assertThat(jar.setLastModified(1_700_000_000_500L)).isTrue();

    assertThat(BundledRuntime.cache(jar, runtime, "durable")).contains(cache);
    assertThat(BundledRuntime.provides(cache)).isTrue();
    assertThat(BundledRuntime.cache(jar, runtime, "ephemeral")).isEmpty();
    assertThat(BundledRuntime.cache(jar, home.toFile(), "durable")).isEmpty();
    assertThat(jar.setLastModified(1_700_000_001_000L)).isTrue();
    assertThat(BundledRuntime.cache(jar, runtime, "durable")).isEmpty();
  }

  @Test
  void theOptionsOfTheStartScriptAreNotTheUsers() {
    List<String> options =
        List.of(
            "-Da=b",
            BundledRuntime.FIRST_SCRIPT_OPTION,
            "-XX:AOTCache=commands.aot",
            BundledRuntime.LAST_SCRIPT_OPTION,
            "-Xmx1g");

    assertThat(BundledRuntime.userOptions(options)).containsExactly("-Da=b", "-Xmx1g");
  }
}
