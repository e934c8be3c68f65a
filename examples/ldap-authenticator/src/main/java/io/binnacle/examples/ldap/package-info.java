/// An authenticator for the users of an LDAP directory.
@NullMarked
package io.binnacle.examples.ldap;

import org.jspecify.annotations.NullMarked;
