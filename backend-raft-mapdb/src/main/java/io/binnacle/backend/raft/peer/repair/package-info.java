/// Finds and repairs damage in a member's files: [StartupRepair] before the member starts, and
/// [Scrubber] while it runs. Decision 0047 gives the reasons.
@NullMarked
package io.binnacle.backend.raft.peer.repair;

import org.jspecify.annotations.NullMarked;
