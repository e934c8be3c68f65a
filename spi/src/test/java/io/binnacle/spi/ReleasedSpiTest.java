package io.binnacle.spi;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Compares the SPI with the released one for the breaks that japicmp does not know: additions
/// after which a pattern, a switch or a lambda of a plugin no longer fits. See
/// `released/README.md`.
class ReleasedSpiTest {
  /// Records that got components in SPI 1.1 and 1.2. They kept their constructors and accessors, so
  /// compiled plugins run; sources with a record pattern for one of them must be changed, as
  /// `CHANGELOG.md` says.
  private static final List<String> ACCEPTED =
      List.of(
          "Credentials: components added [authorization, presentedChain, path]",
          "ResourceAccess: components added [selectors]",
          "Member: components added [reachable]",
          "FloatNumber: components added [text]");

  @Test
  void patternsSwitchesAndLambdasOfPluginsStillFit() throws Exception {
    Path released = Path.of(System.getProperty("binnacle.spi.released"));
    List<String> breaks = new ArrayList<>();
    try (URLClassLoader loader =
        new URLClassLoader(
            new URL[] {released.toUri().toURL()}, ClassLoader.getPlatformClassLoader())) {
      for (String name : classNames(released)) {
        Class<?> before = loader.loadClass(name);
        if (isVisible(before)) {
          breaks(before, Class.forName(name))
              .forEach(change -> breaks.add(before.getSimpleName() + ": " + change));
        }
      }
    }
    assertThat(breaks)
        .as("changes that break plugins; spi/released/README.md tells what to do instead")
        .containsExactlyInAnyOrderElementsOf(ACCEPTED);
  }

  private static List<String> classNames(Path jar) throws Exception {
    try (JarFile file = new JarFile(jar.toFile())) {
      return file.stream()
          .map(JarEntry::getName)
          .filter(name -> name.endsWith(".class"))
          .map(name -> name.substring(0, name.lastIndexOf('.')).replace('/', '.'))
          .toList();
    }
  }

  private static boolean isVisible(Class<?> type) {
    Class<?> outer = type.getEnclosingClass();
    return Modifier.isPublic(type.getModifiers()) && (outer == null || isVisible(outer));
  }

  private static List<String> breaks(Class<?> before, Class<?> now) {
    List<String> breaks = new ArrayList<>();
    difference("components", components(before), components(now)).ifPresent(breaks::add);
    difference("constants", constants(before), constants(now)).ifPresent(breaks::add);
    difference("permitted cases", cases(before), cases(now)).ifPresent(breaks::add);
    if (canBeLambda(before) && !canBeLambda(now)) {
      breaks.add("can no longer be a lambda");
    }
    return breaks;
  }

  private static Optional<String> difference(String what, List<String> before, List<String> now) {
    if (before.equals(now)) {
      return Optional.empty();
    }
    List<String> kept = now.stream().filter(before::contains).toList();
    List<String> added = now.stream().filter(name -> !before.contains(name)).toList();
    return Optional.of(
        kept.equals(before) ? what + " added " + added : what + " " + before + " are now " + now);
  }

  private static List<String> components(Class<?> type) {
    return type.isRecord()
        ? Arrays.stream(type.getRecordComponents()).map(RecordComponent::getName).toList()
        : List.of();
  }

  private static List<String> constants(Class<?> type) {
    return type.isEnum()
        ? Arrays.stream(type.getEnumConstants())
            .map(constant -> ((Enum<?>) constant).name())
            .sorted()
            .toList()
        : List.of();
  }

  /// An enum is sealed too when a constant has a body, which no plugin can tell.
  private static List<String> cases(Class<?> type) {
    return type.isSealed() && !type.isEnum()
        ? Arrays.stream(type.getPermittedSubclasses()).map(Class::getSimpleName).sorted().toList()
        : List.of();
  }

  private static boolean canBeLambda(Class<?> type) {
    Stream<Method> abstractMethods =
        Arrays.stream(type.getMethods())
            .filter(method -> Modifier.isAbstract(method.getModifiers()));
    return type.isInterface() && !type.isSealed() && abstractMethods.count() == 1;
  }
}
