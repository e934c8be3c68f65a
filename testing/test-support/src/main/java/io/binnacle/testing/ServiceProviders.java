package io.binnacle.testing;

import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;

/**
 * A class loader in which {@code ServiceLoader} finds the providers that one test specifies. A file
 * in {@code META-INF/services} would reach the tests of all modules that share the class path.
 */
public final class ServiceProviders extends ClassLoader {
  private final String resource;
  private final URL providers;
  private final boolean includesClassPath;

  private ServiceProviders(
      Class<?> service, List<Class<?>> providers, Path directory, boolean includesClassPath)
      throws IOException {
    super(service.getClassLoader());
    List<String> names = providers.stream().map(Class::getName).toList();
    this.resource = "META-INF/services/" + service.getName();
    this.providers = Files.write(directory.resolve("services"), names).toUri().toURL();
    this.includesClassPath = includesClassPath;
  }

  /** Offers only these providers. Writes a file to the directory. */
  public static ClassLoader only(Class<?> service, List<Class<?>> providers, Path directory)
      throws IOException {
    return new ServiceProviders(service, providers, directory, /* includesClassPath= */ false);
  }

  /** Offers these providers after those of the class path. Writes a file to the directory. */
  public static ClassLoader adding(Class<?> service, List<Class<?>> providers, Path directory)
      throws IOException {
    return new ServiceProviders(service, providers, directory, /* includesClassPath= */ true);
  }

  @Override
  public Enumeration<URL> getResources(String name) throws IOException {
    if (!name.equals(resource)) {
      return super.getResources(name);
    }
    List<URL> all = new ArrayList<>();
    if (includesClassPath) {
      all.addAll(Collections.list(super.getResources(name)));
    }
    all.add(providers);
    return Collections.enumeration(all);
  }
}
