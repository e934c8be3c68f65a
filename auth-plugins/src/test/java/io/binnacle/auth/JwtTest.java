package io.binnacle.auth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JwtTest {
  private static final String HEADER = "{\"alg\":\"ES256\"}";

  private static String encode(String json) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(json.getBytes(UTF_8));
  }

  private static String token(String header, String payload) {
    return encode(header) + "." + encode(payload) + ".-_8";
  }

  @Test
  void ignoresWhitespaceAroundAToken() {
    assertThat(Jwt.parse(" " + token(HEADER, "{\"iss\":\"a\"}") + "\n"))
        .map(Jwt::issuer)
        .contains("a");
  }

  /// Lenient decoders read these as the payload `e30` and the signature `-_8`.
  @ParameterizedTest
  @ValueSource(
      strings = {
        "e30=.-_8",
        "e31.-_8",
        "e3!0.-_8",
        "e30.-_8=",
        "e30.+/8",
        "e30.-_9",
        "e30.-_ 8",
        "e30.-_8\0a",
        "e30.-_8.",
        "e30.",
        "e30"
      })
  void rejectsOtherEncodingsOfTheSameBytes(String rest) {
    assertThat(Jwt.parse(encode(HEADER) + ".e30.-_8")).isPresent();
    assertThat(Jwt.parse(encode(HEADER) + "." + rest)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"alg\":\"ES256\",\"alg\":\"ES256\"}",
        "{\"alg\":\"ES256\",\"\\u0061lg\":\"ES256\"}",
        "[[\"alg\",\"ES256\"]]",
        "{alg:\"ES256\"}",
        "{'alg':'ES256'}",
        "{\"alg\":\"ES256\"}{}",
        "{\"alg\":\"ES256\"/**/}",
        "{\"alg\":\"ES256\",\"n\":1e999}",
        "\ufeff{\"alg\":\"ES256\"}",
        "null",
      })
  void rejectsAmbiguousJsonInHeaderAndPayloadAlike(String json) {
    assertThat(Jwt.parse(token(json, "{}"))).isEmpty();
    assertThat(Jwt.parse(token(HEADER, json))).isEmpty();
  }

  @Test
  void rejectsUnsignedTokensUnencodedPayloadsAndDeepNesting() {
    assertThat(Jwt.parse(token("{\"alg\":\"none\"}", "{}"))).isEmpty();
    assertThat(Jwt.parse(token("{\"alg\":\"ES256\",\"b64\":false}", "{}"))).isEmpty();
    String deep = "{\"a\":" + "[".repeat(100_000) + "]".repeat(100_000) + "}";
    assertThat(Jwt.parse(token(HEADER, deep))).isEmpty();
  }

  @Test
  void replacesUnpairedSurrogates() {
    assertThat(Jwt.parse(token(HEADER, "{\"iss\":\"\\ud800 \\ud83d\\ude00\"}")))
        .map(Jwt::issuer)
        .contains(Character.toString(0xfffd) + " " + Character.toString(0x1f600));
  }
}
