/// JSON patch, JSON merge patch and strategic merge patch, with the results and error messages of
/// kube-apiserver's Go libraries. Pure: functions of values to values.
@NullMarked
package io.binnacle.apimachinery.patch;

import org.jspecify.annotations.NullMarked;
