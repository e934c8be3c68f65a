/// Tests of authenticators with the expressions, files and certificates of the kernel.
@NullMarked
package io.binnacle.servertests.authentication;

import org.jspecify.annotations.NullMarked;
