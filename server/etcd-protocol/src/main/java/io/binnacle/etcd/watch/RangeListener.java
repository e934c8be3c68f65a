package io.binnacle.etcd.watch;

import io.binnacle.spi.storage.KeyRange;
import java.util.List;

/// Gets the changes of one range from the [ChangeDispatcher], which holds its lock meanwhile: no
/// method may block.
interface RangeListener {
  KeyRange range();

  /// Called before the first change.
  ///
  /// @return whether it still wants changes
  boolean attached();

  /// Takes the changes of one revision.
  ///
  /// @return whether it wants more
  boolean changed(long revision, List<WatchEvent> events);

  /// Called when the changes after a revision cannot be delivered. None follow.
  void interrupted(long lastRevision);
}
