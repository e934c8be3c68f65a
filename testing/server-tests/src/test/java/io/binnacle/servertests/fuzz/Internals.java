package io.binnacle.servertests.fuzz;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Calls what is private to a package of the product. Most parsers are, and one table for them all
/// is no reason to publish them. A name that has changed fails [ParserFuzzTest]. Thread-safe.
final class Internals {
  private static final Map<String, MethodHandle> HANDLES = new ConcurrentHashMap<>();

  private Internals() {}

  /// @param name below `io.binnacle`, with `new` for a constructor; it stands for one overload
  /// @param arguments begin with the receiver, if the method has one
  static Object call(String name, Object... arguments) throws Throwable {
    MethodHandle handle = HANDLES.computeIfAbsent(name, _ -> find(name, arguments));
    return (Object) handle.invokeExact(arguments);
  }

  static Class<?> type(String name) {
    try {
      return Class.forName("io.binnacle." + name);
    } catch (ClassNotFoundException e) {
      throw new LinkageError("there is no class " + name, e);
    }
  }

  private static MethodHandle find(String name, Object[] arguments) {
    int dot = name.lastIndexOf('.');
    Class<?> type = type(name.substring(0, dot));
    String member = name.substring(dot + 1);
    Stream<? extends Executable> candidates =
        member.equals("new")
            ? Stream.of(type.getDeclaredConstructors())
            : Stream.of(type.getDeclaredMethods()).filter(found -> found.getName().equals(member));
    return candidates
        .map(Internals::handle)
        .filter(handle -> takes(handle.type().wrap(), arguments))
        .findFirst()
        .orElseThrow(() -> new LinkageError("there is no " + name + " for these arguments"))
        .asSpreader(Object[].class, arguments.length)
        .asType(MethodType.methodType(Object.class, Object[].class));
  }

  private static boolean takes(MethodType type, Object[] arguments) {
    return type.parameterCount() == arguments.length
        && IntStream.range(0, arguments.length)
            .allMatch(i -> type.parameterType(i).isInstance(arguments[i]));
  }

  private static MethodHandle handle(Executable member) {
    member.setAccessible(true);
    try {
      return switch (member) {
        case Method method -> MethodHandles.lookup().unreflect(method);
        case Constructor<?> constructor -> MethodHandles.lookup().unreflectConstructor(constructor);
      };
    } catch (IllegalAccessException e) {
      throw new LinkageError("cannot call " + member, e);
    }
  }
}
