package io.binnacle.apis.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.kernel.engine.EngineClient.Answer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CreationTest {
  private EngineFixture engine;

  @BeforeEach
  void open() throws Exception {
    engine = new EngineFixture();
    engine.send("POST /api/v1/namespaces", "{\"metadata\":{\"name\":\"default\"}}");
  }

  @AfterEach
  void close() {
    engine.close();
  }

  @Test
  void anObjectIsStoredUnderTheNameThatItsStrategyGivesIt() {
    String ranges = "/api/v1/namespaces/default/limitranges";
    Answer created =
        engine.send(
            "POST " + ranges, "{\"spec\":{\"limits\":[{\"type\":\"Pod\",\"max\":{\"cpu\":1}}]}}");
    String name = created.body().text("metadata", "name").orElseThrow();
    assertThat(engine.send("GET " + ranges + "/" + name, "").code()).isEqualTo(200);
  }
}
