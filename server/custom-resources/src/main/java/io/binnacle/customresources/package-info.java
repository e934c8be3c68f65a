/// Serves custom resources: watches the CustomResourceDefinitions, and makes a served resource for
/// each of their versions. Sets the conditions of the CRDs, and deletes the objects of deleted
/// ones.
@NullMarked
package io.binnacle.customresources;

import org.jspecify.annotations.NullMarked;
