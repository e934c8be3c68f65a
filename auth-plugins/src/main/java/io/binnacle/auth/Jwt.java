package io.binnacle.auth;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSVerifier;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jose.util.JSONObjectUtils;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.nio.charset.StandardCharsets;
import java.text.ParseException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A JWT in compact form, whose signature is not verified yet. It is decoded once, so the issuer
/// that selects the keys, the checks and the user all come from the same claims. Immutable.
///
/// Nimbus' `SignedJWT` is not used: it ignores characters that are not base64, drops null claims,
/// and converts others, such as an `aud` list with one item to a string.
public final class Jwt {
  private static final int PARTS = 3;
  private static final int MAX_HEADER_LENGTH = 32 << 10;
  private static final int REPLACEMENT_CHARACTER = 0xfffd;

  private final JWSHeader header;
  private final Map<String, Object> claims;
  private final byte[] signingInput;
  private final Base64URL signature;

  private Jwt(String header, String payload, String signature) throws ParseException {
    this.header = JWSHeader.parse(parseObject(header), new Base64URL(header));
    if (!this.header.isBase64URLEncodePayload()) {
      throw new ParseException("unencoded payloads are not supported", 0);
    }
    this.claims = parseObject(payload);
    this.signingInput = (header + "." + payload).getBytes(StandardCharsets.US_ASCII);
    this.signature = Base64URL.encode(decode(signature));
  }

  /// Parses a token; empty if the text is not a signed JWT. As in kube-apiserver, whitespace around
  /// it is ignored, such as the newline at the end of a file.
  public static Optional<Jwt> parse(String text) {
    String[] parts = text.strip().split("\\.", PARTS + 1);
    if (parts.length != PARTS || parts[0].length() > MAX_HEADER_LENGTH) {
      return Optional.empty();
    }
    try {
      return Optional.of(new Jwt(parts[0], parts[1], parts[2]));
    } catch (ParseException | RuntimeException malformed) {
      // Nimbus throws unchecked exceptions for some malformed headers.
      return Optional.empty();
    }
  }

  /// Accepts only the one canonical encoding, so that nobody can derive another valid token.
  private static byte[] decode(String part) throws ParseException {
    byte[] bytes = Base64.getUrlDecoder().decode(part);
    if (bytes.length == 0
        || !Base64.getUrlEncoder().withoutPadding().encodeToString(bytes).equals(part)) {
      throw new ParseException("not canonical base64url", 0);
    }
    return bytes;
  }

  private static Map<String, Object> parseObject(String part) throws ParseException {
    String json = new String(decode(part), StandardCharsets.UTF_8);
    // The parser would also accept `null`, a list of pairs, and a byte-order mark.
    if (!json.stripLeading().startsWith("{")) {
      throw new ParseException("not a JSON object", 0);
    }
    return JSONObjectUtils.parse(json);
  }

  private static ObjectValue object(Map<?, ?> json) {
    ObjectValue.Builder members = ObjectValue.builder(json.size());
    json.forEach((name, member) -> members.put(text(name), value(member)));
    return members.build();
  }

  private static Value value(@Nullable Object json) {
    return switch (json) {
      case null -> NullValue.NULL;
      case Map<?, ?> map -> object(map);
      case List<?> list -> new ListValue(list.stream().map(Jwt::value).toList());
      case Boolean flag -> Value.of(flag);
      case Number number -> NumberValue.of(number.doubleValue());
      default -> Value.of(text(json));
    };
  }

  /// Replaces unpaired surrogates as Go does. Java would later encode them as `?`, which could turn
  /// one user's name into another's.
  private static String text(Object json) {
    StringBuilder text = new StringBuilder();
    json.toString()
        .codePoints()
        .map(c -> Character.getType(c) == Character.SURROGATE ? REPLACEMENT_CHARACTER : c)
        .forEach(text::appendCodePoint);
    return text.toString();
  }

  public JWSHeader header() {
    return header;
  }

  /// Returns the ID of the signing key; empty if the header has none.
  public String keyId() {
    return Objects.requireNonNullElse(header.getKeyID(), "");
  }

  /// Returns the claims as the payload has them. Every number is a float, as in Go, so that CEL
  /// expressions give the same results. The conversion takes time, so verify the signature first.
  public ObjectValue claims() {
    return object(claims);
  }

  /// Returns the claim `iss`; empty if it is missing or not a string.
  public String issuer() {
    return claims.get("iss") instanceof String issuer ? text(issuer) : "";
  }

  public boolean isSignedBy(JWSVerifier verifier) {
    try {
      return verifier.verify(header, signingInput, signature);
    } catch (JOSEException otherAlgorithm) {
      return false;
    }
  }
}
