package io.binnacle.backend.raft.peer.apply;

import io.binnacle.backend.raft.codec.LogEntryCodec;
import io.binnacle.backend.raft.machine.Operation;
import java.util.List;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;

/// A log entry that this member proposes as the leader. It keeps its operations, so that the leader
/// need not decode them, and its store shares the keys and values with the writers. Thread-safe.
public final class ProposedEntry implements Message {
  private final List<Operation> operations;
  private final ByteString content;
  private volatile boolean mayBeInLog;

  public ProposedEntry(List<Operation> operations) {
    this.operations = operations;
    this.content = UnsafeByteOperations.unsafeWrap(LogEntryCodec.encode(operations));
  }

  @Override
  public ByteString getContent() {
    return content;
  }

  List<Operation> operations() {
    return operations;
  }

  /// Called before Ratis appends the entry to the log.
  void beforeAppend() {
    mayBeInLog = true;
  }

  public boolean mayBeInLog() {
    return mayBeInLog;
  }
}
