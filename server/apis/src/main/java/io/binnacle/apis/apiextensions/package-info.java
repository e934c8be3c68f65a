/// The group `apiextensions.k8s.io`: CustomResourceDefinitions as objects. The module
/// `custom-resources` serves what they define.
@NullMarked
package io.binnacle.apis.apiextensions;

import org.jspecify.annotations.NullMarked;
