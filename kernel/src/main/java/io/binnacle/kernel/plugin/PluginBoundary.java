package io.binnacle.kernel.plugin;

import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.api.ApiHandler;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.storage.StorageException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Wraps the objects of one drop-in plugin, so that every call into the plugin goes through this
/// class.
///
/// During a call the thread's context class loader is the plugin's, since libraries may load
/// classes with it. Exceptions that the SPI does not declare, such as those for a missing class,
/// become a [SpiException] that names the plugin, where the method may throw one. Thread-safe.
final class PluginBoundary {
  private static final String SPI = "io.binnacle.spi.";

  private final String plugin;
  private final ClassLoader loader;

  PluginBoundary(String plugin, ClassLoader loader) {
    this.plugin = plugin;
    this.loader = loader;
  }

  String plugin() {
    return plugin;
  }

  /// Runs `call` with the plugin's class loader as context class loader.
  <T extends @Nullable Object> T withPluginClassLoader(Callable<T> call) throws Exception {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    thread.setContextClassLoader(loader);
    try {
      return call.call();
    } finally {
      thread.setContextClassLoader(before);
    }
  }

  /// Wraps an instance in a proxy with all its SPI interfaces. Sealed interfaces are left out: the
  /// proxy has their non-sealed subinterfaces.
  ///
  /// @param failures receives the name of each method that throws, and the exception
  <T> T wrap(Class<T> type, T instance, BiConsumer<String, Throwable> failures) {
    Class<?>[] interfaces = spiInterfaces(instance.getClass());
    if (interfaces.length == 0) {
      return instance;
    }
    return type.cast(
        Proxy.newProxyInstance(
            PluginBoundary.class.getClassLoader(),
            interfaces,
            new CallForwarder(instance, failures)));
  }

  private static Class<?>[] spiInterfaces(Class<?> type) {
    Set<Class<?>> found = new LinkedHashSet<>();
    collectSpiInterfaces(type, found);
    return found.toArray(Class<?>[]::new);
  }

  private static void collectSpiInterfaces(Class<?> type, Set<Class<?>> found) {
    for (Class<?> candidate : type.getInterfaces()) {
      if (candidate.getName().startsWith(SPI) && !candidate.isSealed()) {
        found.add(candidate);
      }
      collectSpiInterfaces(candidate, found);
    }
    Class<?> parent = type.getSuperclass();
    if (parent != null) {
      collectSpiInterfaces(parent, found);
    }
  }

  /// Forwards calls to one instance.
  private final class CallForwarder implements InvocationHandler {
    private final Object instance;
    private final BiConsumer<String, Throwable> failures;

    CallForwarder(Object instance, BiConsumer<String, Throwable> failures) {
      this.instance = instance;
      this.failures = failures;
    }

    @Override
    @SuppressWarnings("NullAway") // a void method's result is null, and so may arguments be
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
      if (method.getDeclaringClass() == Object.class) {
        return invokeObjectMethod(proxy, method, arguments);
      }
      try {
        return wrapResult(withPluginClassLoader(() -> method.invoke(instance, arguments)));
      } catch (InvocationTargetException e) {
        Throwable failure = e.getCause() == null ? e : e.getCause();
        failures.accept(method.getName(), failure);
        throw toDeclaredException(method, failure);
      }
    }

    @SuppressWarnings("ReferenceEquality") // a proxy equals itself alone
    private Object invokeObjectMethod(Object proxy, Method method, Object[] arguments)
        throws Exception {
      return switch (method.getName()) {
        case "equals" -> proxy == arguments[0];
        case "hashCode" -> System.identityHashCode(proxy);
        default -> withPluginClassLoader(instance::toString);
      };
    }

    /// Wraps results that are objects of the plugin too, such as a store or a subscription.
    private @Nullable Object wrapResult(@Nullable Object result) {
      if (result instanceof Optional<?> optional) {
        return optional.map(this::wrapResult);
      }
      if (result instanceof List<?> list
          && !list.isEmpty()
          && list.stream().allMatch(Trigger.class::isInstance)) {
        return list.stream().map(Trigger.class::cast).map(this::wrapTrigger).toList();
      }
      if (result instanceof List<?> list
          && !list.isEmpty()
          && list.stream().allMatch(ApiHandler.class::isInstance)) {
        return list.stream().map(this::wrapResult).toList();
      }
      if (result == null || !isPluginClass(result.getClass())) {
        return result;
      }
      return wrap(Object.class, result, failures);
    }

    /// The server calls the function in a trigger later, for each change of an object.
    private Trigger wrapTrigger(Trigger trigger) {
      return new Trigger(
          trigger.resource(),
          wrap(
              Trigger.Keys.class,
              trigger.keys(),
              (_, failure) -> failures.accept("triggers", failure)));
    }

    @SuppressWarnings("ReferenceEquality") // loaders have identity
    private boolean isPluginClass(Class<?> type) {
      return type.getClassLoader() == loader;
    }
  }

  /// Returns the exception to throw to the caller: a defect of the plugin becomes an exception that
  /// the method declares, if possible.
  private Throwable toDeclaredException(Method method, Throwable failure) {
    boolean defect =
        failure instanceof RuntimeException
            || failure instanceof LinkageError
            || failure instanceof AssertionError;
    // A plugin cannot create an ApiException: it comes from a call to the server.
    if (!defect || failure instanceof ApiException) {
      return failure;
    }
    Class<?>[] declared = method.getExceptionTypes();
    String message = "plugin " + plugin + ": " + method.getName() + " failed: " + failure;
    if (Arrays.asList(declared).contains(SpiException.class)) {
      return new SpiException(ErrorKind.INTERNAL, "PLUGIN_DEFECT", message, failure);
    }
    // The store failed in the middle of a call, so the outcome is unknown.
    if (Arrays.asList(declared).contains(StorageException.class)
        && failure instanceof LinkageError) {
      return new StorageException(StorageException.Code.INDETERMINATE, message, failure);
    }
    return failure;
  }
}
