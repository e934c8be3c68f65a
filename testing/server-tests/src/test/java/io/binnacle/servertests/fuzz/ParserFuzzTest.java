package io.binnacle.servertests.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.Suite;
import io.binnacle.testing.TestRun;
import io.binnacle.testing.Tier;
import java.util.List;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Whatever a parser gets, it takes it or refuses it with its typed error, and allocates what the
/// length is worth.
@ExtendWith(SilentLog.class)
@Tag(Tier.FULL)
@Tag(Suite.FUZZ)
class ParserFuzzTest {
  private static final long SEED = TestRun.current().seed(ParserFuzzTest.class, 42);

  static List<Parser> parsers() throws Throwable {
    return Parser.chosen();
  }

  @ParameterizedTest
  @MethodSource("parsers")
  void everyInputIsTakenOrRejected(Parser parser) throws Throwable {
    TestRun run = TestRun.current();
    int parsers = parsers().size();
    ParserExamination examination = new ParserExamination(parser);
    examination.watch(
        () -> {
          byte[] first = parser.seeds().getFirst();
          if (!examination.examine(first)) {
            examination.note("seed", "does not take its first seed", first);
          }
          Choices choices = Choices.random(SEED);
          IntPredicate rounds =
              run.rounds(100 / parser.slowness(), 1_000_000 / parser.slowness(), parsers);
          for (int i = 0; rounds.test(i); i++) {
            examination.examine(parser.inputs().apply(choices));
          }
          if (run.isLong()) {
            System.out.println(examination.summary(ParserExamination.nanos()));
          }
        });
    assertThat(examination.findings()).isEmpty();
  }
}
