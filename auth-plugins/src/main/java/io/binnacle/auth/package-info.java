/// The list of the built-in authenticators, and what several of them use: the cache of tokens and
/// the one parser of JWTs.
@NullMarked
package io.binnacle.auth;

import org.jspecify.annotations.NullMarked;
