package io.binnacle.test;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.OutputStream;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerJarTest {
  @TempDir Path folder;

  private Path extract(String content) throws Exception {
    Path artifact = folder.resolve("artifact-" + content.hashCode() + ".jar");
    if (!Files.exists(artifact)) {
      try (OutputStream file = Files.newOutputStream(artifact);
          JarOutputStream out = new JarOutputStream(file)) {
        out.putNextEntry(new JarEntry("binnacle.jar"));
        out.write(content.getBytes(StandardCharsets.UTF_8));
      }
    }
    URL inside = URI.create("jar:" + artifact.toUri() + "!/binnacle.jar").toURL();
    return ServerJar.extract((JarURLConnection) inside.openConnection(), folder.resolve("cache"));
  }

  @Test
  void concurrentCallersShareOneCopyOfEachContent() throws Exception {
    extract("warm");
    String content = "x".repeat(1_000_000);
    extract(content + "y");
    Files.delete(extract(content));
    ExecutorService callers = Executors.newFixedThreadPool(8);
    try {
      Callable<Path> call = () -> extract(content);
      List<Future<Path>> copies = callers.invokeAll(Stream.generate(() -> call).limit(16).toList());
      for (Future<Path> copy : copies) {
        assertThat(copy.get()).hasContent(content).isEqualTo(copies.get(0).get());
        assertThat(copy.get().getParent()).isDirectoryNotContaining("glob:**.part");
      }
    } finally {
      callers.shutdown();
    }
  }

  @Test
  void copiesOfOldBuildsAreDeleted() throws Exception {
    Path old = extract("old");
    Files.setLastModifiedTime(old, FileTime.fromMillis(0));
    Path current = extract("new");
    assertThat(old).doesNotExist();
    assertThat(current).hasContent("new");
  }
}
