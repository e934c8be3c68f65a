package io.binnacle.x509;

import io.binnacle.spi.SpiException;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The certificates and keys in a file that an administrator provides. Immutable.
///
/// Editors indent and join lines, so each block is put into its normal form before [PemBlock]
/// decodes it. Unlike in Go, a damaged block is an error, since a missing CA would lock out its
/// clients. Never use this class for text from the API, which other programs read too.
public final class PemBundle {
  private static final Pattern SECTION =
      Pattern.compile("-----BEGIN ([^-\\r\\n]+)-----(?:(.*?)(-----END \\1-----))?", Pattern.DOTALL);

  private final String source;
  private final List<Section> sections;

  /// @param line the line where the block begins
  private record Section(int line, PemBlock block) {}

  @FunctionalInterface
  private interface Decoder<T> {
    T decode(PemBlock block) throws GeneralSecurityException;
  }

  private PemBundle(String source, List<Section> sections) {
    this.source = source;
    this.sections = List.copyOf(sections);
  }

  /// @param source the name of the file, for error messages
  /// @throws SpiException naming the source and the line of a damaged block
  public static PemBundle parse(String source, String text) throws SpiException {
    List<Section> sections = new ArrayList<>();
    Matcher matcher = SECTION.matcher(text);
    int line = 1;
    for (int counted = 0; matcher.find(); counted = matcher.start()) {
      String type = matcher.group(1);
      line += (int) text.substring(counted, matcher.start()).chars().filter(c -> c == '\n').count();
      String body = matcher.group(2);
      if (body == null) {
        throw damaged(source, line, "\"-----END " + type + "-----\" is missing");
      }
      if (type.startsWith("ENCRYPTED ") || body.contains("ENCRYPTED")) {
        throw damaged(
            source,
            line,
            "the key is encrypted; decrypt it with \"openssl pkey -in " + source + "\"");
      }
      List<PemBlock> blocks =
          PemBlock.read("-----BEGIN " + type + "-----\n" + body.strip() + "\n" + matcher.group(3));
      if (blocks.isEmpty() || body.contains("-----")) {
        throw damaged(source, line, "the text of the " + type + " is damaged");
      }
      sections.add(new Section(line, blocks.getFirst()));
    }
    return new PemBundle(source, sections);
  }

  private static SpiException damaged(String source, int line, String reason) {
    return SpiException.misconfigured(source + ":" + line + ": " + reason);
  }

  /// Returns the certificates in their order.
  ///
  /// @throws SpiException if there is none
  public List<X509Certificate> certificates() throws SpiException {
    List<X509Certificate> found = new ArrayList<>();
    for (Section section : sections) {
      if (section.block().type().equals(PemBlock.CERTIFICATE)) {
        found.add(decode(section, Certificates::decode));
      }
    }
    if (found.isEmpty()) {
      throw missing("certificate");
    }
    return found;
  }

  /// Returns the first private key.
  ///
  /// @throws SpiException if there is none
  public PrivateKey privateKey() throws SpiException {
    for (Section section : sections) {
      if (section.block().isPrivateKey()) {
        return decode(section, KeyDecoder::privateKey);
      }
    }
    throw missing("private key");
  }

  /// Returns the public keys, also those of private keys and certificates.
  ///
  /// @throws SpiException if there is none
  public List<PublicKey> publicKeys() throws SpiException {
    List<PublicKey> found = new ArrayList<>();
    for (Section section : sections) {
      if (section.block().isPrivateKey()) {
        found.add(decode(section, key -> KeyDecoder.publicKeyOf(KeyDecoder.privateKey(key))));
      } else if (section.block().type().equals(PemBlock.CERTIFICATE)) {
        found.add(decode(section, Certificates::decode).getPublicKey());
      } else if (section.block().type().endsWith("PUBLIC KEY")) {
        found.add(decode(section, KeyDecoder::publicKey));
      }
    }
    if (found.isEmpty()) {
      throw missing("key");
    }
    return found;
  }

  private <T> T decode(Section section, Decoder<T> decoder) throws SpiException {
    try {
      return decoder.decode(section.block());
    } catch (GeneralSecurityException e) {
      String type = section.block().type();
      throw damaged(source, section.line(), "the " + type + " cannot be read: " + e.getMessage());
    }
  }

  private SpiException missing(String what) {
    List<String> types =
        sections.stream().map(section -> section.block().type()).distinct().toList();
    return SpiException.misconfigured(
        source
            + ": contains no "
            + what
            + " as PEM"
            + (types.isEmpty() ? "" : ", only " + String.join(", ", types)));
  }
}
