/// The contract of the storage SPI as tests, and [io.binnacle.tck.storage.ReferenceStore], which
/// shows how a store must behave.
@NullMarked
package io.binnacle.tck.storage;

import org.jspecify.annotations.NullMarked;
