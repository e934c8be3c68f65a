/// Validates the fields of API objects and configuration files, with Kubernetes' messages.
@NullMarked
package io.binnacle.apimachinery.validation;

import org.jspecify.annotations.NullMarked;
