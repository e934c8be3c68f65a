package io.binnacle.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.spi.Meters;
import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileWatcherTest {
  @TempDir Path directory;

  private final Map<String, DoubleSupplier> metrics = new HashMap<>();

  private final FileWatcher watcher =
      new FileWatcher(
          new Meters() {
            @Override
            public Counter counter(String name, String... tags) {
              DoubleAdder total = new DoubleAdder();
              gauge(name, total::sum, tags);
              return total::add;
            }

            @Override
            public Timer timer(String name, String... tags) {
              return _ -> {};
            }

            @Override
            public void gauge(String name, DoubleSupplier value, String... tags) {
              metrics.put(name + List.of(tags), value);
            }

            @Override
            public void counter(String name, DoubleSupplier total, String... tags) {}

            @Override
            public Timer timer(String name, List<Duration> buckets, String... tags) {
              return timer(name, tags);
            }

            @Override
            public InfoMetric info(String name, String label, String... tags) {
              return _ -> {};
            }
          });

  /// Watches a file that must hold a number.
  private Supplier<Integer> number(Path file) throws SpiException {
    return watcher.watch(
        List.of(file),
        () -> {
          try {
            return Integer.parseInt(Files.readString(file).strip());
          } catch (IOException | NumberFormatException e) {
            throw SpiException.misconfigured(file + ": " + e.getMessage());
          }
        });
  }

  private void checkTwice() {
    watcher.reloadChanged();
    watcher.reloadChanged();
  }

  private double metric(String name, String... tags) {
    return Objects.requireNonNull(metrics.get(name + List.of(tags))).getAsDouble();
  }

  @Test
  void aValueWithoutFilesStaysTheSame() throws SpiException {
    Supplier<Object> value = watcher.watch(List.of(), Object::new);
    Object first = value.get();

    checkTwice();

    assertThat(value.get()).isSameAs(first);
  }

  @Test
  void anUnwatchedValueIsNotReloaded() throws Exception {
    Path file = Files.writeString(directory.resolve("n"), "1");
    Supplier<Integer> unwatched = number(file);
    Supplier<Integer> watched = number(file);

    watcher.unwatch(unwatched);
    Files.writeString(file, "2");
    checkTwice();

    assertThat(unwatched.get()).isEqualTo(1);
    assertThat(watched.get()).isEqualTo(2);
  }

  @Test
  void reportsWhetherTheContentOfFilesIsLoaded() throws Exception {
    Path file = Files.writeString(directory.resolve("n"), "1");
    number(file);
    List<Path> asked = List.of(directory.resolve("x/../n"));
    Files.writeString(file, "2");
    assertThat(watcher.hasLoaded(asked)).isFalse();
    assertThat(watcher.hasLoaded(List.of(directory.resolve("other")))).isTrue();
    checkTwice();
    assertThat(watcher.hasLoaded(asked)).isTrue();

    Files.writeString(file, "two");
    checkTwice();
    assertThatThrownBy(() -> watcher.hasLoaded(asked)).hasMessageStartingWith(file + ": ");
  }

  @Test
  void aChangedFileIsLoadedAgain() throws Exception {
    Path file = Files.writeString(directory.resolve("n"), "1");
    Supplier<Integer> number = number(file);
    assertThat(number.get()).isEqualTo(1);

    Files.writeString(file, "2");
    checkTwice();
    assertThat(number.get()).isEqualTo(2);

    Path replacement = Files.writeString(directory.resolve("n.new"), "3");
    Files.move(replacement, file, StandardCopyOption.ATOMIC_MOVE);
    checkTwice();
    assertThat(number.get()).isEqualTo(3);
    assertThat(metric("reloads", "file", file.toString(), "result", "success")).isEqualTo(2);
  }

  @Test
  void aFileThatKubernetesMountsIsFollowedThroughItsLinks() throws Exception {
    Files.createDirectory(directory.resolve("..1"));
    Files.createDirectory(directory.resolve("..2"));
    Files.writeString(directory.resolve("..1/n"), "1");
    Files.writeString(directory.resolve("..2/n"), "2");
    Files.createSymbolicLink(directory.resolve("..data"), Path.of("..1"));
    Path file = Files.createSymbolicLink(directory.resolve("n"), Path.of("..data/n"));
    Supplier<Integer> number = number(file);

    Path link = Files.createSymbolicLink(directory.resolve("..data_tmp"), Path.of("..2"));
    Files.move(link, directory.resolve("..data"), StandardCopyOption.ATOMIC_MOVE);
    checkTwice();

    assertThat(number.get()).isEqualTo(2);
  }

  @Test
  void aBrokenFileLeavesTheOldValueInForce() throws Exception {
    Path file = Files.writeString(directory.resolve("n"), "1");
    Supplier<Integer> number = number(file);

    Files.writeString(file, "two");
    checkTwice();
    assertThat(number.get()).isEqualTo(1);
    assertThat(metric("broken", "file", file.toString())).isEqualTo(1);

    Files.delete(file);
    checkTwice();
    assertThat(number.get()).isEqualTo(1);
    checkTwice();
    assertThat(metric("reloads", "file", file.toString(), "result", "failure"))
        .as("each content is tried once")
        .isEqualTo(2);

    Files.writeString(file, "1");
    checkTwice();
    assertThat(metric("broken", "file", file.toString())).isEqualTo(0);
  }

  @Test
  void aFileIsNotLoadedWhileItIsWritten() throws Exception {
    Path file = Files.writeString(directory.resolve("n"), "1");
    Supplier<Integer> number = number(file);

    Files.writeString(file, "2");
    watcher.reloadChanged();
    Files.writeString(file, "23");
    watcher.reloadChanged();
    assertThat(number.get()).isEqualTo(1);
    watcher.reloadChanged();
    assertThat(number.get()).isEqualTo(23);
  }

  @Test
  void aFileThatCannotBeUsedAtFirstIsAnError() {
    assertThatThrownBy(() -> number(directory.resolve("missing")))
        .isInstanceOf(SpiException.class)
        .hasMessageContaining("missing");
  }

  @Test
  void aFailedReloadIsReportedUntilTheFileIsFixed(@TempDir Path directory) throws Exception {
    Path file = Files.writeString(directory.resolve("number"), "1");
    Supplier<Integer> value = number(file);

    Files.delete(file);
    checkTwice();
    assertThat(value.get()).isEqualTo(1);
    assertThat(watcher.failures()).containsOnlyKeys(file);

    Files.writeString(file, "2");
    checkTwice();
    assertThat(watcher.failures()).isEmpty();
  }
}
