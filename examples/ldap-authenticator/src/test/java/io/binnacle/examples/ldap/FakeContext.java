package io.binnacle.examples.ldap;

import io.binnacle.spi.ExtensionContext;
import io.binnacle.spi.FileLoader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.Ticker;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.function.Supplier;

/// The server, as far as the plugin uses it. It is a proxy, because a later SPI can add methods.
final class FakeContext {
  private FakeContext() {}

  static ExtensionContext with(Ticker ticker) {
    return (ExtensionContext)
        Proxy.newProxyInstance(
            ExtensionContext.class.getClassLoader(),
            new Class<?>[] {ExtensionContext.class},
            (_, method, arguments) ->
                switch (method.getName()) {
                  case "ticker" -> ticker;
                  case "random" -> new SecureRandom();
                  case "readText" -> read((Path) arguments[0]);
                  case "watchFiles" -> loadOnce((FileLoader<?>) arguments[1]);
                  default -> throw new UnsupportedOperationException(method.getName());
                });
  }

  private static String read(Path file) throws SpiException {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw SpiException.misconfigured(file + ": cannot be read");
    }
  }

  private static <T> Supplier<T> loadOnce(FileLoader<T> loader) throws SpiException {
    T value = loader.load();
    return () -> value;
  }
}
