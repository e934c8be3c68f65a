/// Control planes in a child process, for programs whose Java is too old for the server.
///
/// [ChildProcessProvider] is in the program. It runs [ControlPlaneProcess] out of `binnacle.jar`,
/// which calls the [io.binnacle.embedded.ControlPlaneProvider] there. Each call of a method has a
/// connection of its own, on which the program sends a secret and an [Invocation], and receives an
/// [Outcome].
@NullMarked
package io.binnacle.embedded.process;

import org.jspecify.annotations.NullMarked;
