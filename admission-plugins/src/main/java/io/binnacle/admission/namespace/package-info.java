/// The admission plugins NamespaceAutoProvision, NamespaceLifecycle and NamespaceExists.
@NullMarked
package io.binnacle.admission.namespace;

import org.jspecify.annotations.NullMarked;
