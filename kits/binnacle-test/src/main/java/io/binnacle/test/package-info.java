/// Kubernetes control planes for tests: [BinnacleTest] for JUnit, [ControlPlane] for other
/// frameworks.
@NullMarked
package io.binnacle.test;

import org.jspecify.annotations.NullMarked;
