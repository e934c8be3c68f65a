package io.binnacle.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Names manifests whose objects exist when a test begins. Manifests of a method are added to those
/// of its class.
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@Documented
public @interface Manifests {
  /// Files of YAML or JSON, folders of them, or kustomizations, on the class path or relative to
  /// the working directory.
  String[] value();
}
