package io.binnacle.backend.h2.log;

import io.binnacle.mvcc.commit.Row;
import io.binnacle.mvcc.commit.StoreMutation;
import io.binnacle.spi.value.Bytes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// One record of the journal: the changes of all writes that were written together.
///
/// @param number the frame's number; the frames of a store are numbered from 1 without gaps
/// @param mutations the changes, in order
public record Frame(long number, List<StoreMutation> mutations) {
  /// The types of the mutations in the file, which must never change.
  private static final int CHANGED = 1;

  private static final int GRANTED = 2;
  private static final int ENDED = 3;
  private static final int COMPACTED = 4;
  private static final int QUOTA = 5;

  public Frame {
    mutations = List.copyOf(mutations);
  }

  /// Estimates the frame's size in bytes.
  public long size() {
    long size = 0;
    for (StoreMutation mutation : mutations) {
      size += mutation instanceof StoreMutation.KeyChanged changed ? changed.row().size() + 64 : 16;
    }
    return size;
  }

  byte[] encode() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream((int) Math.min(size(), 1 << 26) + 64);
    DataOutputStream out = new DataOutputStream(bytes);
    out.writeInt(mutations.size());
    for (StoreMutation mutation : mutations) {
      encode(mutation, out);
    }
    return bytes.toByteArray();
  }

  static Frame decode(long number, byte[] payload) throws IOException {
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(payload));
    int count = in.readInt();
    List<StoreMutation> mutations = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      mutations.add(decode(in));
    }
    return new Frame(number, mutations);
  }

  private static void encode(StoreMutation mutation, DataOutputStream out) throws IOException {
    switch (mutation) {
      case StoreMutation.KeyChanged(Row row) -> {
        out.writeByte(CHANGED);
        out.writeLong(row.revision());
        out.writeInt(row.position());
        write(row.key(), out);
        write(row.value(), out);
        out.writeBoolean(row.deleted());
        out.writeLong(row.createRevision());
        out.writeLong(row.version());
        out.writeLong(row.leaseId());
        out.writeLong(row.previousRevision());
      }
      case StoreMutation.LeaseGranted granted -> {
        out.writeByte(GRANTED);
        out.writeLong(granted.leaseId());
        out.writeLong(granted.ttlMillis());
      }
      case StoreMutation.LeaseEnded ended -> {
        out.writeByte(ENDED);
        out.writeLong(ended.leaseId());
      }
      case StoreMutation.HistoryCompacted compacted -> {
        out.writeByte(COMPACTED);
        out.writeLong(compacted.revision());
      }
      case StoreMutation.QuotaSet quota -> {
        out.writeByte(QUOTA);
        out.writeLong(quota.bytes());
      }
    }
  }

  private static StoreMutation decode(DataInputStream in) throws IOException {
    int type = in.readByte();
    return switch (type) {
      case CHANGED ->
          new StoreMutation.KeyChanged(
              new Row(
                  in.readLong(),
                  in.readInt(),
                  read(in),
                  read(in),
                  in.readBoolean(),
                  in.readLong(),
                  in.readLong(),
                  in.readLong(),
                  in.readLong()));
      case GRANTED -> new StoreMutation.LeaseGranted(in.readLong(), in.readLong());
      case ENDED -> new StoreMutation.LeaseEnded(in.readLong());
      case COMPACTED -> new StoreMutation.HistoryCompacted(in.readLong());
      case QUOTA -> new StoreMutation.QuotaSet(in.readLong());
      default -> throw new IOException("unknown mutation " + type);
    };
  }

  private static void write(Bytes bytes, DataOutputStream out) throws IOException {
    out.writeInt(bytes.length());
    out.write(bytes.unsafeArray());
  }

  private static Bytes read(DataInputStream in) throws IOException {
    int length = in.readInt();
    if (length < 0 || length > in.available()) {
      throw new IOException("invalid length " + length + " with " + in.available() + " bytes left");
    }
    byte[] bytes = new byte[length];
    in.readFully(bytes);
    return Bytes.wrap(bytes);
  }
}
