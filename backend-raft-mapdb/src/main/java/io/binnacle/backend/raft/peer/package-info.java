/// This server's member of the Raft group. Only this package and its subpackages use Ratis.
/// [RaftMember] creates and connects the parts, which are in the subpackages, and [PeerCallHandler]
/// passes the calls of other members to them.
@NullMarked
package io.binnacle.backend.raft.peer;

import org.jspecify.annotations.NullMarked;
