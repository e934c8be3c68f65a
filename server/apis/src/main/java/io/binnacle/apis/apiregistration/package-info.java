/// The group `apiregistration.k8s.io`: APIServices.
@NullMarked
package io.binnacle.apis.apiregistration;

import org.jspecify.annotations.NullMarked;
