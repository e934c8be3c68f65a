/// The admission plugins of features that kube-apiserver has off by default.
@NullMarked
package io.binnacle.admission.featuregate;

import org.jspecify.annotations.NullMarked;
