package io.binnacle.servertests.fuzz;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/// The requests of [RequestFuzzTest], steered by what of the server they reach.
@Tag(Tier.LONG)
@Tag(Suite.GUIDED_FUZZ)
class RequestFuzz {
  private static final Area[] AREAS = Area.values();
  private static FuzzedServer server;
  private static Examination examination;
  private static Seeds seeds;
  private static String token;
  private static int requests;

  @BeforeAll
  static void start() throws Exception {
    Path directory = Files.createTempDirectory("fuzz");
    server = new FuzzedServer(directory);
    seeds = new Seeds();
    examination = new Examination(server, seeds);
    examination.plant();
    token = examination.token();
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @FuzzTest(maxDuration = "10m")
  void everyRequestGetsAValidResponse(byte[] data) {
    if (++requests % 200 == 0) {
      examination.plant();
    }
    Choices choices = Choices.of(data);
    Area area = AREAS[choices.below(AREAS.length)];
    examination
        .examine(new Requests(seeds, choices, token).of(area))
        .ifPresent(
            wrong -> {
              throw new AssertionError(wrong);
            });
  }
}
