/// The built-in Kubernetes APIs. [BuiltInApis] registers the kinds. Each API group has a package,
/// and each kind a class in it that builds its `KindDefinition`, such as `apps.DeploymentKind`.
@NullMarked
package io.binnacle.apis;

import org.jspecify.annotations.NullMarked;
