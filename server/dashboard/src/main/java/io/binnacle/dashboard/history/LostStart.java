package io.binnacle.dashboard.history;

import java.time.Instant;
import java.util.Optional;

/// Where the known changes begin, if earlier ones are missing.
///
/// @param reason `compaction` or `limit`
record LostStart(long revision, Optional<Instant> time, String reason) {}
