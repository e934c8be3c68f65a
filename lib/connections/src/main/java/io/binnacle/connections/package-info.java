/// The HTTP/1.1 connections of all ports that Jetty serves: limits before authentication, and
/// detecting that a client has left.
@NullMarked
package io.binnacle.connections;

import org.jspecify.annotations.NullMarked;
