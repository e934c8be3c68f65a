/// etcd's users, roles, permissions and tokens.
@NullMarked
package io.binnacle.etcd.auth;

import org.jspecify.annotations.NullMarked;
