/// Builds a store on a plugin's `StorageEngine`.
///
/// The engine holds a log of changes, as [Layout] describes it. The heap holds the keys, and each
/// value is read from the engine when it is needed. Writes take the same path as those of `h2`.
@NullMarked
package io.binnacle.mvcc.engine;

import org.jspecify.annotations.NullMarked;
