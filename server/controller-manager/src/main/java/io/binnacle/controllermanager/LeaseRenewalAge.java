package io.binnacle.controllermanager;

import java.time.Duration;

/// The time since a Lease was renewed, without the time in which nobody could have renewed it
/// because the server stood by or a test advanced its clock. A stall of the process or the store
/// looks the same, so it is left out too, once after each renewal. Not thread-safe.
final class LeaseRenewalAge {

  private final long dueNanos;
  private long since;
  private boolean wasDue;

  /// @param due the age at which a renewal is expected
  LeaseRenewalAge(Duration due) {
    this.dueNanos = due.toNanos();
  }

  void reset(long now) {
    since = now;
    wasDue = false;
  }

  /// Notes a check of the Lease. However late the first check after the due age comes, the age
  /// continues from there.
  void noteCheck(long now) {
    if (!wasDue && now - since >= dueNanos) {
      wasDue = true;
      since = now - dueNanos;
    }
  }

  boolean reaches(Duration age, long now) {
    return now - since >= age.toNanos();
  }
}
