/// Regular expressions with the syntax, matches and error messages of Go's `regexp` package.
///
/// `PatternParser` builds a `RegexNode`, `Program` compiles it, and `PikeVm` runs the program. None
/// of them recurses, so the nesting of a pattern cannot overflow the stack.
@NullMarked
package io.binnacle.apimachinery.regex;

import org.jspecify.annotations.NullMarked;
