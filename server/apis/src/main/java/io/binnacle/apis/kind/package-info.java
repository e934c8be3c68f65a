/// What a built-in kind consists of ([KindDefinition]), and how the kernel serves it
/// ([BuiltInResource]).
@NullMarked
package io.binnacle.apis.kind;

import org.jspecify.annotations.NullMarked;
