package io.binnacle.test;

import io.binnacle.embedded.ControlPlaneException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/// The fields of a test that were given a control plane, a client or a kubeconfig. Not thread-safe.
final class InjectedFields {
  private final List<Runnable> resets = new ArrayList<>();

  /// Sets the static fields of a class and its superclasses that are null.
  void injectStatic(Class<?> type, Function<Field, Object> values) {
    candidates(type).filter(InjectedFields::isStatic).forEach(field -> inject(field, type, values));
  }

  /// Sets the instance fields of a test that are null.
  void injectInstance(Object test, Function<Field, Object> values) {
    candidates(test.getClass())
        .filter(field -> !isStatic(field))
        .forEach(field -> inject(field, test, values));
  }

  /// Sets the fields to null again, so that the next test does not find a closed control plane.
  void reset() {
    resets.forEach(Runnable::run);
  }

  private static Stream<Field> candidates(Class<?> type) {
    return ReflectionSupport.findFields(
        type, InjectedFields::isInjectable, HierarchyTraversalMode.TOP_DOWN)
        .stream();
  }

  private static boolean isInjectable(Field field) {
    Class<?> type = field.getType();
    if (Modifier.isFinal(field.getModifiers())) {
      return false;
    }
    if (field.isAnnotationPresent(Kubeconfig.class)) {
      if (type != String.class && type != Path.class) {
        throw new ControlPlaneException("@Kubeconfig on " + field + ": must be a String or a Path");
      }
      return true;
    }
    // A field with an annotation, such as @Mock or @Inject, belongs to another framework.
    return field.getAnnotations().length == 0
        && (type == ControlPlane.class || ClientLibrary.of(type).isPresent());
  }

  private static boolean isStatic(Field field) {
    return Modifier.isStatic(field.getModifiers());
  }

  /// @param target ignored for a static field
  private void inject(Field field, Object target, Function<Field, Object> values) {
    field.setAccessible(true);
    try {
      if (field.get(target) == null) {
        field.set(target, values.apply(field));
        resets.add(() -> clear(field, target));
      }
    } catch (IllegalAccessException e) {
      throw new ControlPlaneException("cannot set " + field + ": " + e, e);
    }
  }

  private static void clear(Field field, Object target) {
    try {
      field.set(target, null);
    } catch (IllegalAccessException e) {
      throw new ControlPlaneException("cannot clear " + field + ": " + e, e);
    }
  }
}
