/// Rotates the CAs `ca` and `peer-ca` on all servers while they serve.
///
/// [RotationHandler] writes each phase into the store as a [RotationRecord]. On every server
/// [RotationParticipant] reads it, changes the server's files, waits until the server uses them,
/// and writes a [RotationReport]. The handler allows the next phase when all members have reported
/// this one, so servers are at most one phase apart, and neighboring phases accept each other's
/// certificates.
@NullMarked
package io.binnacle.cluster.rotation;

import org.jspecify.annotations.NullMarked;
