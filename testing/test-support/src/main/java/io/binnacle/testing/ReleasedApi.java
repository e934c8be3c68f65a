package io.binnacle.testing;

import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/**
 * Compares a module with its last release for the breaks that japicmp does not detect: additions
 * after which a user's record pattern, switch or lambda no longer compiles. See {@code
 * spi/released/README.md}.
 */
public final class ReleasedApi {
  private ReleasedApi() {}

  /** Returns the breaking changes of the module in this directory of the checkout. */
  public static List<String> breaks(String module) throws IOException, ClassNotFoundException {
    Path released = releasedJar(module);
    List<String> names = classNames(released);
    List<String> breaks = new ArrayList<>();
    try (URLClassLoader loader = new ReleaseLoader(released, names)) {
      for (String name : names) {
        Class<?> before = loader.loadClass(name);
        if (isVisible(before)) {
          Class<?> now = Class.forName(name, /* initialize= */ false, loader.getParent());
          breaks(before, now).forEach(change -> breaks.add(before.getSimpleName() + ": " + change));
        }
      }
    }
    return breaks;
  }

  private static Path releasedJar(String module) throws IOException {
    try (Stream<Path> files = Files.list(Checkout.resolve(module + "/released"))) {
      List<Path> jars = files.filter(file -> file.toString().endsWith(".jar")).toList();
      if (jars.size() != 1) {
        throw new IOException("expected the jar of one release, found " + jars);
      }
      return jars.get(0);
    }
  }

  /** Loads the classes of the release from its jar, and their dependencies from the class path. */
  private static final class ReleaseLoader extends URLClassLoader {
    private final List<String> names;

    ReleaseLoader(Path jar, List<String> names) throws IOException {
      super(new URL[] {jar.toUri().toURL()}, ReleasedApi.class.getClassLoader());
      this.names = names;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      if (!names.contains(name)) {
        return super.loadClass(name, resolve);
      }
      Class<?> loaded = findLoadedClass(name);
      return loaded == null ? findClass(name) : loaded;
    }
  }

  private static List<String> classNames(Path jar) throws IOException {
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

  /** An enum is also sealed when a constant has a body, which makes no difference to users. */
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
