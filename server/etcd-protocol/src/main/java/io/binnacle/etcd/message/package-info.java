/// etcd's messages and errors, and their relation to the types of the storage SPI.
@NullMarked
package io.binnacle.etcd.message;

import org.jspecify.annotations.NullMarked;
