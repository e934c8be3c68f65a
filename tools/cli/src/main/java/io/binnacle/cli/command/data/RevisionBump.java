package io.binnacle.cli.command.data;

import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.command.Parameter;
import io.binnacle.cli.error.CommandErrors;
import io.binnacle.spi.SpiException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.OptionalLong;

/// Chooses the revision at which a restored, recovered or imported store continues.
///
/// No file survives that could tell which revisions other copies of the data have used. So the new
/// revision grows with the clock, by 10,000 each second. No cluster keeps up that rate, so it is
/// above every revision of every earlier copy. The rate is a compromise with the store `h2`, whose
/// highest revision it reaches in 2051.
public final class RevisionBump {
  private static final String FLAG = "--revision-bump";
  private static final Instant EPOCH = Instant.parse("2026-01-01T00:00:00Z");
  private static final long REVISIONS_PER_MILLISECOND = 10;

  /// With less, a store that has lost writes may use revisions again that clients have seen.
  static final long MIN_AFTER_LOSS = 1_000_000;

  public static final Parameter PARAMETER =
      Parameter.flag(FLAG, "N", "Amount to add to the revision, instead of using the clock.");

  private final OptionalLong specified;
  private final Clock clock;

  private RevisionBump(OptionalLong specified, Clock clock) {
    this.specified = specified;
    this.clock = clock;
  }

  public static RevisionBump byClock(Clock clock) {
    return new RevisionBump(OptionalLong.empty(), clock);
  }

  static RevisionBump of(CommandCall call) throws SpiException {
    if (!call.arguments().isGiven(FLAG)) {
      return byClock(call.clock());
    }
    String text = call.arguments().get(FLAG);
    if (!text.matches("\\d{1,15}")) {
      throw CommandErrors.usage(
          FLAG + ": \"" + text + "\" is not a number from 0 to 999999999999999");
    }
    return new RevisionBump(OptionalLong.of(Long.parseLong(text)), call.clock());
  }

  /// As [#of], for a store that is known to lack writes.
  static RevisionBump afterLostWrites(CommandCall call) throws SpiException {
    RevisionBump bump = of(call);
    if (bump.specified.orElse(MIN_AFTER_LOSS) < MIN_AFTER_LOSS) {
      throw SpiException.misconfigured(
          FLAG
              + ": must be at least "
              + MIN_AFTER_LOSS
              + ", or watches could miss that writes were lost");
    }
    return bump;
  }

  OptionalLong specified() {
    return specified;
  }

  /// Returns what to add to the revision of the data.
  ///
  /// @throws SpiException if the clock is behind that revision
  public long amountFor(long revision) throws SpiException {
    if (specified.isPresent()) {
      return specified.getAsLong();
    }
    long amount = clockRevision() - revision;
    if (amount <= 0) {
      throw CommandErrors.failure(
          ("cannot derive a revision above %d from the time %s; correct this machine's clock, or add"
                  + " %s with more than the number of writes since that revision, such as 1000000000")
              .formatted(revision, clock.instant().truncatedTo(ChronoUnit.SECONDS), FLAG));
    }
    return amount;
  }

  long clockRevision() {
    return Duration.between(EPOCH, clock.instant()).toMillis() * REVISIONS_PER_MILLISECOND;
  }
}
