/// The HTTP server: HTTP/1.1 and HTTP/2 over TLS by Javalin and Jetty. It reads
/// [io.binnacle.kernel.exchange.RawRequest]s and writes their responses.
/// [io.binnacle.httpserver.Router] routes Binnacle's own endpoints after authorization.
@NullMarked
package io.binnacle.httpserver;

import org.jspecify.annotations.NullMarked;
