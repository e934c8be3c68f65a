package io.binnacle.cluster.join;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.hash.Sha256;
import io.binnacle.apimachinery.value.TextLists;
import io.binnacle.files.FileErrors;
import io.binnacle.files.TextFile;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.PublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import javax.crypto.Cipher;
import javax.crypto.KDF;
import javax.crypto.KEM;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.HKDFParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/// The secrets of `--cluster-secret-file`, and the exchange in which two servers prove to each
/// other that they have one of them. Immutable.
///
/// The exchange does not rely on TLS, since a server without data knows no CA. A request carries a
/// new X25519 key and a MAC for each secret. The response is encrypted with a key that needs both
/// the secret and that X25519 key. So a replayed request gains nothing, and a secret that leaks
/// later does not open recorded responses. Requests are readable, and must not change anything.
public final class ClusterSecret {
  /// 32 bytes in base64. Whoever sees a request can test guesses offline.
  private static final int MIN_LENGTH = 43;

  private static final int MIN_DISTINCT_CHARACTERS = 10;
  private static final int MAX_SECRETS = 4;
  private static final int MAX_FILE_BYTES = 4096;
  private static final int KEY_BYTES = 32;
  private static final int NONCE_BYTES = 12;
  private static final int TAG_BITS = 128;

  private final List<String> secrets;

  private ClusterSecret(List<String> secrets) {
    this.secrets = secrets;
  }

  /// Reads one secret from each line. Callers read the file for each exchange, so that a rotation
  /// needs no restart.
  ///
  /// @throws SpiException if it has none, or a weak one. The message never quotes the file
  public static ClusterSecret read(Path file) throws SpiException {
    String source = "--cluster-secret-file " + file + ": ";
    byte[] content;
    try (InputStream in = Files.newInputStream(file)) {
      content = in.readNBytes(MAX_FILE_BYTES + 1);
    } catch (IOException e) {
      throw SpiException.misconfigured(source + "cannot be read: " + FileErrors.reason(e));
    }
    List<String> secrets =
        TextFile.decodeLeniently(content)
            .lines()
            .map(String::strip)
            .filter(line -> !line.isEmpty() && !line.startsWith("#"))
            .toList();
    if (secrets.isEmpty() || secrets.size() > MAX_SECRETS || content.length > MAX_FILE_BYTES) {
      throw SpiException.misconfigured(
          source
              + "must have 1 to "
              + MAX_SECRETS
              + " secrets, one on each line, and at most 4 KiB");
    }
    if (!secrets.stream().allMatch(ClusterSecret::isStrong)) {
      throw SpiException.misconfigured(
          source
              + "a secret is too weak; it must have at least "
              + MIN_LENGTH
              + " random characters without spaces, such as the output of \"openssl rand -base64"
              + " 32\"");
    }
    return new ClusterSecret(secrets);
  }

  private static boolean isStrong(String secret) {
    return secret.length() >= MIN_LENGTH
        && secret.chars().allMatch(character -> character > ' ' && character <= '~')
        && secret.chars().distinct().count() >= MIN_DISTINCT_CHARACTERS;
  }

  /// Starts an exchange as the client.
  public Call call(ObjectValue body) {
    try {
      return new Call(
          KeyPairGenerator.getInstance("X25519").generateKeyPair(), JsonWriter.text(body));
    } catch (GeneralSecurityException e) {
      throw unsupported(e);
    }
  }

  /// One request, which alone can open its response.
  public final class Call {
    private final KeyPair pair;
    private final Transcript transcript;

    private Call(KeyPair pair, String body) {
      this.pair = pair;
      this.transcript = new Transcript(encode(pair.getPublic().getEncoded()), body);
    }

    public byte[] request() {
      return JsonWriter.write(
          ObjectValue.builder()
              .put("key", transcript.key())
              .put("body", transcript.body())
              .put("proofs", TextLists.of(secrets.stream().map(transcript::proof).toList()))
              .build());
    }

    /// Returns empty unless the response is to this request, from a server that has a secret.
    public Optional<ObjectValue> open(byte[] response) {
      ObjectValue envelope = parse(response);
      for (String secret : secrets) {
        try {
          SecretKey shared =
              KEM.getInstance("DHKEM")
                  .newDecapsulator(pair.getPrivate())
                  .decapsulate(decode(envelope, "key"));
          Cipher cipher = transcript.cipher(Cipher.DECRYPT_MODE, secret, shared);
          return Optional.of(parse(cipher.doFinal(decode(envelope, "sealed"))));
        } catch (GeneralSecurityException | IllegalArgumentException otherSecretOrForged) {
          // The next secret may fit.
        }
      }
      return Optional.empty();
    }
  }

  /// Continues an exchange as the server; empty unless the client has proved that it has a secret.
  ///
  /// @param handler returns the response to the body of a request
  public Optional<byte[]> respond(byte[] request, UnaryOperator<ObjectValue> handler) {
    ObjectValue envelope = parse(request);
    Transcript transcript =
        new Transcript(envelope.text("key").orElse(""), envelope.text("body").orElse(""));
    for (String secret : secrets) {
      byte[] expected = utf8(transcript.proof(secret));
      if (envelope.texts("proofs").stream()
          .anyMatch(proof -> MessageDigest.isEqual(expected, utf8(proof)))) {
        ObjectValue response = handler.apply(parse(utf8(transcript.body())));
        return seal(response, secret, transcript, envelope);
      }
    }
    return Optional.empty();
  }

  private static Optional<byte[]> seal(
      ObjectValue response, String secret, Transcript transcript, ObjectValue request) {
    try {
      PublicKey key =
          KeyFactory.getInstance("X25519")
              .generatePublic(new X509EncodedKeySpec(decode(request, "key")));
      KEM.Encapsulated shared = KEM.getInstance("DHKEM").newEncapsulator(key).encapsulate();
      byte[] sealed =
          transcript
              .cipher(Cipher.ENCRYPT_MODE, secret, shared.key())
              .doFinal(JsonWriter.write(response));
      return Optional.of(
          JsonWriter.write(
              ObjectValue.builder()
                  .put("key", encode(shared.encapsulation()))
                  .put("sealed", encode(sealed))
                  .build()));
    } catch (GeneralSecurityException | IllegalArgumentException invalidKey) {
      return Optional.empty();
    }
  }

  /// What a request says, to which its proofs and its response are bound.
  private record Transcript(String key, String body) {
    String proof(String secret) {
      return encode(derive("request", utf8(secret), new byte[0], KEY_BYTES));
    }

    /// Each response has a key and a nonce of its own.
    Cipher cipher(int mode, String secret, SecretKey shared) throws GeneralSecurityException {
      byte[] seed = derive("response", utf8(secret), shared.getEncoded(), KEY_BYTES + NONCE_BYTES);
      Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
      cipher.init(
          mode,
          new SecretKeySpec(seed, 0, KEY_BYTES, "AES"),
          new GCMParameterSpec(TAG_BITS, seed, KEY_BYTES, NONCE_BYTES));
      return cipher;
    }

    private byte[] derive(String purpose, byte[] secret, byte[] salt, int length) {
      byte[] context =
          utf8("binnacle formation 1 " + purpose + " " + Sha256.hex(key) + Sha256.hex(body));
      try {
        return KDF.getInstance("HKDF-SHA256")
            .deriveData(
                HKDFParameterSpec.ofExtract()
                    .addIKM(secret)
                    .addSalt(salt)
                    .thenExpand(context, length));
      } catch (GeneralSecurityException e) {
        throw unsupported(e);
      }
    }
  }

  private static ObjectValue parse(byte[] json) {
    try {
      return JsonReader.read(json) instanceof ObjectValue object ? object : ObjectValue.empty();
    } catch (MalformedException e) {
      return ObjectValue.empty();
    }
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static String encode(byte[] bytes) {
    return Base64.getEncoder().encodeToString(bytes);
  }

  private static byte[] decode(ObjectValue envelope, String field) {
    return Base64.getDecoder().decode(envelope.text(field).orElse(""));
  }

  private static IllegalStateException unsupported(GeneralSecurityException cause) {
    return new IllegalStateException("every JDK has X25519 and HKDF-SHA256", cause);
  }
}
