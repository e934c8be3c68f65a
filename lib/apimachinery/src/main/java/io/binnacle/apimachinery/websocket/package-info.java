/// The handshake and the frames of a server that streams over a WebSocket.
@NullMarked
package io.binnacle.apimachinery.websocket;

import org.jspecify.annotations.NullMarked;
