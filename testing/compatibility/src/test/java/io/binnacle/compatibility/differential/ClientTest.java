package io.binnacle.compatibility.differential;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClientTest {
  private static final JsonElement BODY =
      Json.object("example.com/a", "🚀 \"<a>\", b:" + (char) 0x2028, "b", List.of(1.0, 2));

  @Test
  void allClientsWriteTheSameValue() {
    assertThat(Client.values())
        .allSatisfy(
            client -> assertThat(Json.parse(client.write(BODY))).hasToString(BODY.toString()));
  }

  @Test
  void eachHasItsOwnNotation() {
    assertThat(Client.PYTHON.write(BODY)).contains(": \"\\ud83d\\ude80 ", "[1.0, 2]");
    assertThat(Client.JAVA.write(BODY)).contains("example.com\\/a", "\\u003ca\\u003e");
    assertThat(Client.RUST.write(BODY)).contains("🚀", "b:" + (char) 0x2028);
  }
}
