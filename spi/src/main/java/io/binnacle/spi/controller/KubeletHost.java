package io.binnacle.spi.controller;

/// Implemented by a [Controller] that serves the kubelet API of simulated nodes in the server's
/// process.
///
/// `nodes/NAME/proxy` rejects loopback addresses, since a user who can edit a Node could otherwise
/// reach any port of the server's host. The server makes an exception for the addresses of this
/// interface. Implementations must be thread-safe and must not block.
///
/// ```java
/// public boolean servesKubeletAt(String host, int port) {
///   return isListening && host.equals("127.0.0.1") && port == socket.getLocalPort();
/// }
/// ```
public interface KubeletHost {
  /// The request header in which `nodes/NAME/proxy` passes `NAME`. A kubelet that serves several
  /// nodes at one port must limit such a request to that node, because the API server has
  /// authorized the user for no other. Users of the proxy can neither set nor remove the header.
  String NODE_HEADER = "Binnacle-Node";

  /// Whether the controller listens at an address now. The result must be false after it has closed
  /// the port, which another program may then use.
  ///
  /// @param host the address in a Node's status, which users control; not resolved
  boolean servesKubeletAt(String host, int port);
}
