package io.binnacle.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.ClassTemplate;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;

/// Repeats the tests of [BinnacleTest] for several Kubernetes versions. Needs JUnit 5.13 or later.
/// On a class, it repeats all of its tests, including nested and parameterized ones. On a method,
/// it replaces `@Test`.
///
/// ```java
/// @BinnacleTest
/// @ForEachKubernetesVersion({"1.34", "latest"})
/// class OperatorTest {
///   @Test
///   void usesAdmissionPolicies(ControlPlane plane) {
///     assumeTrue(plane.isKubernetesAtLeast(1, 36));
///   }
/// }
/// ```
///
/// With [BinnacleTest#shared], the tests of each version share one control plane, and the class's
/// `@BeforeAll` and `@AfterAll` methods run once for each version. Otherwise they run once in all.
///
/// A test fails if its [BinnacleTest] also selects a version, or if it shares a control plane with
/// tests that are not repeated.
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@Documented
@ClassTemplate
@TestTemplate
@ExtendWith(VersionMatrixExtension.class)
public @interface ForEachKubernetesVersion {
  /// The versions, such as `1.34`, `latest` or `all`. If there are none, they come from the
  /// comma-separated JUnit configuration parameter `binnacle.test.kubernetesVersions`, or else from
  /// `binnacle.test.kubernetesVersion`. Without those, the tests run for all versions.
  String[] value() default {};
}
