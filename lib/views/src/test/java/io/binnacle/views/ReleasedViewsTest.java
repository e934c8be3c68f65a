package io.binnacle.views;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.Checkout;
import io.binnacle.testing.ReleasedApi;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReleasedViewsTest {
  private static final Path ACCESSORS = Checkout.resolve("lib/views/released/accessors.txt");

  @Test
  void patternsSwitchesAndLambdasOfUsersStillCompile() throws Exception {
    assertThat(ReleasedApi.breaks("lib/views"))
        .as("breaking changes; see spi/released/README.md")
        .isEmpty();
  }

  /// Also covers the accessors that were added since the last release.
  @Test
  void keepsEveryAccessorAndItsType() throws Exception {
    List<String> lines = describeViews();
    Files.write(Checkout.resolve("lib/views/target/accessors.txt"), lines);
    Set<String> current = accessors(lines);
    Set<String> published = accessors(Files.readAllLines(ACCESSORS));

    assertThat(published)
        .as("removed or changed accessors")
        .filteredOn(one -> !current.contains(one))
        .isEmpty();
    assertThat(current)
        .as("new accessors; copy target/accessors.txt to %s", ACCESSORS)
        .filteredOn(one -> !published.contains(one))
        .isEmpty();
  }

  private static Set<String> accessors(List<String> lines) {
    Set<String> accessors = new HashSet<>();
    for (String line : lines) {
      List<String> words = List.of(line.split(" ", -1));
      words.forEach(word -> accessors.add(words.getFirst() + " " + word));
    }
    return accessors;
  }

  /// Returns a line for each generated view: its name, and `getter:Type` for each field.
  private static List<String> describeViews() throws IOException, ClassNotFoundException {
    Path root = Checkout.resolve("lib/views/target/classes/io/binnacle/views");
    List<String> lines = new ArrayList<>();
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.map(root::relativize).sorted().toList()) {
        if (file.getNameCount() == 3 && !file.endsWith("package-info.class")) {
          String name = file.toString().replace(".class", "").replace('/', '.');
          lines.add(describe(name, Class.forName("io.binnacle.views." + name)));
        }
      }
    }
    return lines;
  }

  private static String describe(String name, Class<?> view) {
    Stream<String> getters =
        Stream.of(view.getDeclaredMethods())
            .filter(method -> method.getParameterCount() == 0 && !method.isSynthetic())
            .map(method -> method.getName() + ":" + simpleReturnType(method))
            .sorted();
    return String.join(" ", Stream.concat(Stream.of(name), getters).toList());
  }

  private static String simpleReturnType(Method method) {
    return method.getGenericReturnType().getTypeName().replaceAll("\\w+\\.| ", "");
  }
}
