package io.binnacle.spi.storage;

import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import java.io.UncheckedIOException;

/// A failure of the store. The [Code] that [#reason] returns states what failed, and whether a
/// commit may have been applied.
public final class StorageException extends SpiException {

  /// The kinds of failure. The set is closed, so that callers can handle each of them in a
  /// `switch`.
  public enum Code {
    /// The requested revision is compacted.
    COMPACTED(ErrorKind.CALLER),
    /// The requested revision does not exist yet.
    FUTURE_REVISION(ErrorKind.CALLER),
    /// No leader or no quorum, and the commit was never proposed: nothing was applied.
    NO_LEADER(ErrorKind.UNAVAILABLE),
    /// The deadline passed: a read has no result, and nothing of a commit was applied.
    TIMEOUT(ErrorKind.UNAVAILABLE),
    /// The commit may or may not have been applied, now or later.
    INDETERMINATE(ErrorKind.INDETERMINATE),
    /// The listener did not keep up; [StorageException#revision] is the last one delivered.
    SLOW_CONSUMER(ErrorKind.EXHAUSTED),
    /// The space quota is reached, or the disk full; nothing was applied. Deletions still work.
    NO_SPACE(ErrorKind.EXHAUSTED),
    /// A key, a value or a commit exceeds the store's limits; nothing was applied.
    TOO_LARGE(ErrorKind.CALLER),
    /// There is no such lease; nothing was applied.
    LEASE_NOT_FOUND(ErrorKind.CALLER),
    /// There is no such member, or its state does not allow the change.
    MEMBER(ErrorKind.CALLER),
    /// Stored data is damaged. The store has stopped and changes nothing.
    CORRUPT(ErrorKind.CORRUPT),
    /// The [StorageEngine] or database reported an error: a read has no result, and nothing of a
    /// commit was applied.
    ENGINE_FAILED(ErrorKind.INTERNAL),
    /// The store is closed or closing; nothing was applied.
    CLOSED(ErrorKind.UNAVAILABLE),
    /// The store lacks the [Capability] that the call needs.
    UNSUPPORTED(ErrorKind.CALLER);

    private final ErrorKind kind;

    Code(ErrorKind kind) {
      this.kind = kind;
    }

    public ErrorKind kind() {
      return kind;
    }
  }

  private final Code reason;
  private final long revision;
  private final boolean lasting;

  public StorageException(Code reason, String message) {
    this(reason, message, 0);
  }

  /// A failure that concerns a revision.
  ///
  /// @param revision the revision that the code concerns: the compacted revision for `COMPACTED`,
  ///   the newest for `FUTURE_REVISION`, the last delivered for `SLOW_CONSUMER`, else 0
  public StorageException(Code reason, String message, long revision) {
    super(reason.kind(), reason.name(), message);
    this.reason = reason;
    this.revision = revision;
    this.lasting = false;
  }

  public StorageException(Code reason, String message, Throwable cause) {
    super(reason.kind(), reason.name(), message, cause);
    this.reason = reason;
    this.revision = 0;
    this.lasting = cause instanceof StorageException failure && failure.isLasting();
  }

  private StorageException(Code reason, String message, boolean lasting) {
    super(reason.kind(), reason.name(), message);
    this.reason = reason;
    this.revision = 0;
    this.lasting = lasting;
  }

  /// A failure that will probably last, such as a quorum that has been missing for longer than an
  /// election takes. Clients are then not asked to try again at once.
  public static StorageException lasting(Code reason, String message) {
    return new StorageException(reason, message, /* lasting= */ true);
  }

  /// The failure for a value that its [source][io.binnacle.spi.value.Bytes.Source] could not load:
  /// `CORRUPT`, unless a `StorageException` with another code caused the `IOException`.
  ///
  /// ```java
  /// try {
  ///   return digest(entry.value());
  /// } catch (UncheckedIOException e) {
  ///   throw StorageException.unreadableValue(e);
  /// }
  /// ```
  ///
  /// @since 1.4
  public static StorageException unreadableValue(UncheckedIOException cause) {
    Code code =
        cause.getCause() != null && cause.getCause().getCause() instanceof StorageException ofStore
            ? ofStore.reason()
            : Code.CORRUPT;
    return new StorageException(code, "cannot read a stored value: " + cause.getMessage(), cause);
  }

  public Code reason() {
    return reason;
  }

  public long revision() {
    return revision;
  }

  /// Returns whether the failure, or the one that caused it, will probably last.
  public boolean isLasting() {
    return lasting;
  }
}
