/// Compiles expressions of the Common Expression Language (CEL) as kube-apiserver does, with the
/// same variables, types, error messages and estimated costs. To be evaluated, a compiled [Program]
/// becomes an evaluator, which the packages `step`, `library` and `value` implement with the
/// results, errors and costs of kube-apiserver.
///
/// This is the only package that depends on cel-java, which is not loaded before the first
/// expression is compiled. Pure.
@NullMarked
package io.binnacle.cel;

import org.jspecify.annotations.NullMarked;
