package io.binnacle.backend.raft.peer;

import io.binnacle.backend.raft.channel.Handshake;
import io.binnacle.backend.raft.channel.LocalProcess;
import io.binnacle.backend.raft.channel.PeerConnections;
import io.binnacle.backend.raft.channel.PeerDirectory;
import io.binnacle.backend.raft.channel.PeerTransport;
import io.binnacle.spi.PeerNetwork;

/// The parts that connect this member with the others. Ratis needs them, so they are created first.
record PeerChannel(
    PeerNetwork network,
    PeerTransport transport,
    LocalProcess self,
    Handshake handshake,
    PeerDirectory directory,
    PeerConnections connections) {}
