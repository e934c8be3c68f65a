/// Files: durable writes, access rights, text encodings, paths in settings, and reloads after
/// changes.
@NullMarked
package io.binnacle.files;

import org.jspecify.annotations.NullMarked;
