/// The base types of wrappers that add behavior to a store, such as a quota or encryption.
@NullMarked
package io.binnacle.apimachinery.storage;

import org.jspecify.annotations.NullMarked;
