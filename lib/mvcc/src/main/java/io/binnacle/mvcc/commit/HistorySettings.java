package io.binnacle.mvcc.commit;

import io.binnacle.mvcc.HistoryLimits;
import io.binnacle.spi.Default;
import io.binnacle.spi.SpiException;
import java.time.Duration;

/// The settings of `h2`, and of every store on an engine.
///
/// @param compactionInterval the age at which old revisions are compacted; `PT0S` for no limit
/// @param compactionRevisions the maximum number of revisions to keep; 0 for no limit
/// @param compactionBytes the maximum size of the old keys and values to keep; 0 for no limit
public record HistorySettings(
    @Default("PT5M") Duration compactionInterval,
    @Default("1000000") long compactionRevisions,
    @Default("0") long compactionBytes) {
  public HistoryLimits historyLimits() throws SpiException {
    return HistoryLimits.configured(compactionInterval, compactionRevisions, compactionBytes);
  }
}
