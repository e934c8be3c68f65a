/// Files: durable writes, access rights, text encodings, paths in settings, and reloads after
/// changes.
@NullMarked
package io.binnacle.kernel.file;

import org.jspecify.annotations.NullMarked;
