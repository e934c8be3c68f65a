/// The conversion of a served version to the version in which its objects are stored.
@NullMarked
package io.binnacle.apis.conversion;

import org.jspecify.annotations.NullMarked;
