/// What kube-apiserver was seen to answer, for tests.
@NullMarked
package io.binnacle.apis.golden;

import org.jspecify.annotations.NullMarked;
