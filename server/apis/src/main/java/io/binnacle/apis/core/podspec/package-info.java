/// The defaults, validation and warnings of a pod specification, which Pods and the pod templates
/// of all workloads share.
@NullMarked
package io.binnacle.apis.core.podspec;

import org.jspecify.annotations.NullMarked;
