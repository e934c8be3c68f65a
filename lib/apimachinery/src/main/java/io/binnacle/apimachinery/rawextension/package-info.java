/// JSON that objects embed in a `RawExtension`. Upstream keeps it as bytes, so other whitespace,
/// escapes or another order of keys is a change. Start with `EmbeddedJson`.
@NullMarked
package io.binnacle.apimachinery.rawextension;

import org.jspecify.annotations.NullMarked;
