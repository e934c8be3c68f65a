/// The errors that clients see, worded as by kube-apiserver.
@NullMarked
package io.binnacle.apimachinery.error;

import org.jspecify.annotations.NullMarked;
