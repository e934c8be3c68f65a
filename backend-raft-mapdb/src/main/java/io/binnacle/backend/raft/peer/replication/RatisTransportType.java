package io.binnacle.backend.raft.peer.replication;

import io.binnacle.backend.raft.channel.PeerConnections;
import io.binnacle.backend.raft.peer.log.LogDirectory;
import io.binnacle.backend.raft.peer.log.StorageMonitoring;
import io.binnacle.backend.raft.peer.transfer.SnapshotTransferState;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.ServerFactory;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/// Makes Ratis send its messages over Binnacle's own connections, by [RatisTransport]. Ratis
/// creates an instance by the name of this class, and passes it the objects that [#parameters]
/// collects.
public final class RatisTransportType implements RpcType {
  private static final String WAITING_FOLLOWERS = "binnacle.waiting-followers";
  private static final String CONNECTIONS = "binnacle.connections";
  private static final String TRANSFERS = "binnacle.snapshot-transfers";
  private static final String REPORTS = "binnacle.file-reports";
  private static final String LOG_DIRECTORY = "binnacle.log-directory";

  public static Parameters parameters(
      PeerConnections connections,
      WaitingFollowers waitingFollowers,
      SnapshotTransferState transfers,
      LogDirectory logDirectory,
      StorageMonitoring reports) {
    Parameters parameters = new Parameters();
    parameters.put(WAITING_FOLLOWERS, waitingFollowers, WaitingFollowers.class);
    parameters.put(CONNECTIONS, connections, PeerConnections.class);
    parameters.put(TRANSFERS, transfers, SnapshotTransferState.class);
    parameters.put(LOG_DIRECTORY, logDirectory, LogDirectory.class);
    parameters.put(REPORTS, reports, StorageMonitoring.class);
    return parameters;
  }

  @Override
  public String name() {
    return RatisTransportType.class.getName();
  }

  @Override
  public RpcFactory newFactory(Parameters parameters) {
    return new Factory(
        new RatisTransport(
            this,
            parameters.getNonNull(CONNECTIONS, PeerConnections.class),
            parameters.getNonNull(LOG_DIRECTORY, LogDirectory.class)),
        parameters.getNonNull(WAITING_FOLLOWERS, WaitingFollowers.class),
        parameters.getNonNull(TRANSFERS, SnapshotTransferState.class),
        parameters.getNonNull(REPORTS, StorageMonitoring.class));
  }

  private record Factory(
      RatisTransport transport,
      WaitingFollowers waitingFollowers,
      SnapshotTransferState transfers,
      StorageMonitoring reports)
      implements ServerFactory {
    @Override
    public RpcType getRpcType() {
      return transport.type();
    }

    @Override
    public LogAppender newLogAppender(
        RaftServer.Division server, LeaderState state, FollowerInfo follower) {
      PipelinedLogAppender appender =
          new PipelinedLogAppender(server, state, follower, transport, transfers, reports);
      waitingFollowers.register(follower.getId().toString(), appender.commitNotifier());
      return appender;
    }

    @Override
    public RaftServerRpc newRaftServerRpc(RaftServer server) {
      return transport;
    }
  }
}
