/// Brings changes to watches and to calls that wait for one.
@NullMarked
package io.binnacle.etcd.watch;

import org.jspecify.annotations.NullMarked;
