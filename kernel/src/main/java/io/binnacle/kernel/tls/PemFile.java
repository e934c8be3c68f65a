package io.binnacle.kernel.tls;

import io.binnacle.kernel.file.FileErrors;
import io.binnacle.kernel.file.TextDecoder;
import io.binnacle.spi.SpiException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A file with certificates or keys, written by an administrator or another program. As in Go, text
/// outside of the PEM blocks is ignored. Unlike in Go, a damaged block is an error, since a missing
/// authority would lock out its clients.
public final class PemFile {
  private static final Pattern BLOCK =
      Pattern.compile("-----BEGIN ([^-\\r\\n]+)-----(?:(.*?)-----END \\1-----)?", Pattern.DOTALL);
  private static final Pattern HEADER = Pattern.compile("(?m)^[^:\\r\\n]+:.*$");
  private static final String CERTIFICATE = "CERTIFICATE";

  private final Path file;
  private final List<Block> blocks;

  /// @param type the type in its header, such as `CERTIFICATE`
  /// @param line the line where it begins
  private record Block(String type, int line, String base64) {
    byte[] der() {
      return Base64.getDecoder().decode(base64);
    }

    boolean isPrivateKey() {
      return type.endsWith("PRIVATE KEY");
    }
  }

  @FunctionalInterface
  private interface Decoder<T> {
    T decode(Block block) throws GeneralSecurityException;
  }

  private PemFile(Path file, List<Block> blocks) {
    this.file = file;
    this.blocks = blocks;
  }

  /// @throws SpiException naming the file, and the line of a damaged block
  public static PemFile read(Path file) throws SpiException {
    String text;
    try {
      // Comments may be in any encoding.
      text = TextDecoder.decode(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      throw SpiException.misconfigured(file + ": cannot be read: " + FileErrors.reason(e));
    }
    List<Block> blocks = new ArrayList<>();
    Matcher matcher = BLOCK.matcher(text);
    int line = 1;
    for (int counted = 0; matcher.find(); counted = matcher.start()) {
      String type = matcher.group(1);
      line += (int) text.substring(counted, matcher.start()).chars().filter(c -> c == '\n').count();
      String body = matcher.group(2);
      if (body == null) {
        throw damaged(file, line, "\"-----END " + type + "-----\" is missing");
      }
      if (type.startsWith("ENCRYPTED ") || body.contains("ENCRYPTED")) {
        throw damaged(
            file, line, "the key is encrypted; \"openssl pkey -in " + file + "\" decrypts it");
      }
      try {
        String base64 = HEADER.matcher(body).replaceAll("").replaceAll("\\s", "");
        var _ = Base64.getDecoder().decode(base64);
        blocks.add(new Block(type, line, base64));
      } catch (IllegalArgumentException e) {
        throw damaged(file, line, "the text of the " + type + " is damaged");
      }
    }
    return new PemFile(file, List.copyOf(blocks));
  }

  /// Returns a certificate as PEM.
  public static String text(X509Certificate certificate) throws SpiException {
    return KeyPairFiles.pem(certificate);
  }

  private static SpiException damaged(Path file, int line, String reason) {
    return SpiException.misconfigured(file + ":" + line + ": " + reason);
  }

  /// Returns the certificates in their order.
  ///
  /// @throws SpiException if there is none
  public List<X509Certificate> certificates() throws SpiException {
    List<X509Certificate> found = new ArrayList<>();
    for (Block block : blocks) {
      if (block.type().equals(CERTIFICATE)) {
        found.add(decode(block, PemFile::certificate));
      }
    }
    if (found.isEmpty()) {
      throw missing("certificate");
    }
    return found;
  }

  private static X509Certificate certificate(Block block) throws GeneralSecurityException {
    return (X509Certificate)
        CertificateFactory.getInstance("X.509")
            .generateCertificate(new ByteArrayInputStream(block.der()));
  }

  /// Returns the first private key.
  ///
  /// @throws SpiException if there is none
  PrivateKey privateKey() throws SpiException {
    for (Block block : blocks) {
      if (block.isPrivateKey()) {
        return decode(block, key -> KeyDecoder.privateKey(key.type(), key.der()));
      }
    }
    throw missing("private key");
  }

  /// Returns the public keys, also those of private keys and certificates.
  ///
  /// @throws SpiException if there is none
  List<PublicKey> publicKeys() throws SpiException {
    List<PublicKey> found = new ArrayList<>();
    for (Block block : blocks) {
      if (block.isPrivateKey()) {
        found.add(
            decode(
                block,
                key -> KeyDecoder.publicKeyOf(KeyDecoder.privateKey(key.type(), key.der()))));
      } else if (block.type().equals(CERTIFICATE)) {
        found.add(decode(block, PemFile::certificate).getPublicKey());
      } else if (block.type().endsWith("PUBLIC KEY")) {
        found.add(decode(block, key -> KeyDecoder.publicKey(key.type(), key.der())));
      }
    }
    if (found.isEmpty()) {
      throw missing("key");
    }
    return found;
  }

  private <T> T decode(Block block, Decoder<T> decoder) throws SpiException {
    try {
      return decoder.decode(block);
    } catch (GeneralSecurityException | RuntimeException e) {
      // Bouncy Castle throws unchecked exceptions for malformed ASN.1.
      throw damaged(
          file, block.line(), "the " + block.type() + " cannot be read: " + e.getMessage());
    }
  }

  private SpiException missing(String what) {
    List<String> types = blocks.stream().map(Block::type).distinct().toList();
    return SpiException.misconfigured(
        file
            + ": contains no "
            + what
            + " as PEM"
            + (types.isEmpty() ? "" : ", only " + String.join(", ", types)));
  }
}
