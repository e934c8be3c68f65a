package io.binnacle.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/// Gives each test a Kubernetes control plane of its own, in the state that [Manifests] describe.
/// Tests, their constructors and `@BeforeEach` methods receive it as parameters of these types:
///
/// - [ControlPlane]
/// - fabric8's `KubernetesClient` or the official client's `ApiClient`, of the administrator
/// - `String` or `Path` with [Kubeconfig]
///
/// Fields of these types receive the same objects before `@BeforeEach` methods run, unless they are
/// final, are already set, or have an annotation of another framework. With [#shared], static
/// fields are set before `@BeforeAll` methods run. The fields are null again afterwards.
///
/// An annotation on a method replaces that on its class. It can also be used as a meta-annotation.
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@Documented
@ExtendWith({DefaultClientGuardExtension.class, ControlPlaneExtension.class})
public @interface BinnacleTest {
  /// The controllers to run, by their names in kube-controller-manager, for example
  /// `garbage-collector-controller`; `*` for all, with the scheduler and a simulated node. None by
  /// default, so that tests can write every status themselves.
  String[] controllers() default {};

  /// The Kubernetes version to serve: `1.34` to `1.38`, or `latest`. If it is empty, the JUnit
  /// configuration parameter `binnacle.test.kubernetesVersion` selects the version, and otherwise
  /// it is 1.37. [ForEachKubernetesVersion] repeats a test for several versions.
  String kubernetesVersion() default "";

  /// The feature gates to set, for example `HPAScaleToZero=true`. The test fails if Binnacle cannot
  /// honor one, but `AllAlpha` and `AllBeta` skip such gates.
  String[] featureGates() default {};

  /// Additional flags of `binnacle dev`, for example `--enable-admission-plugins=ResourceQuota`.
  String[] flags() default {};

  /// Whether all tests of the class use the same control plane.
  boolean shared() default false;

  /// Whether a fabric8 client with the default configuration is cut off from the user's cluster
  /// while the test runs. Its requests then fail with status 403. The guard sets system properties,
  /// so it also applies to other tests that run at the same time in the same JVM.
  boolean guardDefaultClient() default true;

  /// Whether a test fails if no request has matched one of its [fault rules][ControlPlane#when].
  /// Otherwise it prints a warning. The JUnit configuration parameter
  /// `binnacle.test.failOnUnmatchedRules=false` disables this for all tests.
  boolean failOnUnmatchedRules() default true;
}
