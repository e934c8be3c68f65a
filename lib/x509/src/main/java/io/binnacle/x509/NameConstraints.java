package io.binnacle.x509;

import static io.binnacle.apimachinery.error.FieldError.quote;

import io.binnacle.apimachinery.address.GoUrl;
import io.binnacle.apimachinery.address.IpAddress;
import io.binnacle.x509.SubjectAltName.Kind;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateParsingException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// The names that a CA may certify, with Go's rules and messages.
///
/// @param hasUnknownKinds whether it also constrains kinds of names that Go ignores
record NameConstraints(List<Subtree> permitted, List<Subtree> excluded, boolean hasUnknownKinds) {
  private static final int PERMITTED = 0xa0;
  private static final int EXCLUDED = 0xa1;
  private static final int CONTEXT_SPECIFIC = 0x80;

  /// Each name is compared with each subtree, so their product needs a limit.
  private static final int MAX_COMPARISONS = 250_000;

  sealed interface Subtree {
    Kind kind();

    /// Returns the subtree as Go's errors show it.
    String text();
  }

  /// A domain with its subdomains, only the subdomains if it starts with a dot, or a mailbox.
  private record Domain(Kind kind, String text) implements Subtree {}

  private record Network(int bytes, BigInteger address, int prefixLength, String text)
      implements Subtree {
    @Override
    public Kind kind() {
      return Kind.IP;
    }

    boolean contains(byte[] other) {
      int hostBits = bytes * Byte.SIZE - prefixLength;
      return other.length == bytes
          && new BigInteger(1, other).shiftRight(hostBits).equals(address.shiftRight(hostBits));
    }
  }

  static NameConstraints read(Der constraints) throws CertificateParsingException {
    List<Optional<Subtree>> permitted = subtrees(constraints, PERMITTED);
    List<Optional<Subtree>> excluded = subtrees(constraints, EXCLUDED);
    if (constraints.hasNext()) {
      throw new CertificateParsingException("x509: invalid NameConstraints extension");
    }
    if (permitted.isEmpty() && excluded.isEmpty()) {
      throw new CertificateParsingException("x509: empty name constraints extension");
    }
    return new NameConstraints(
        permitted.stream().flatMap(Optional::stream).toList(),
        excluded.stream().flatMap(Optional::stream).toList(),
        permitted.contains(Optional.empty()) || excluded.contains(Optional.empty()));
  }

  private static List<Optional<Subtree>> subtrees(Der constraints, int tag)
      throws CertificateParsingException {
    List<Optional<Subtree>> subtrees = new ArrayList<>();
    if (constraints.hasNext(tag)) {
      for (Der list = constraints.next(); list.hasNext(); ) {
        subtrees.add(subtree(list.next(Der.SEQUENCE).next()));
      }
    }
    return subtrees;
  }

  private static Optional<Subtree> subtree(Der name) throws CertificateParsingException {
    for (Kind kind : Kind.values()) {
      if (name.tag() == CONTEXT_SPECIFIC + kind.tag()) {
        return Optional.of(kind == Kind.IP ? network(name.content()) : domain(kind, name));
      }
    }
    return Optional.empty();
  }

  private static Domain domain(Kind kind, Der name) throws CertificateParsingException {
    String text = new String(name.content(), StandardCharsets.ISO_8859_1);
    String domain = kind == Kind.EMAIL ? text.substring(text.lastIndexOf('@') + 1) : text;
    if (!isDomain(domain.startsWith(".") ? domain.substring(1) : domain)) {
      String label =
          switch (kind) {
            case DNS -> "dnsName";
            case EMAIL -> "rfc822Name";
            case URI, IP -> kind.text();
          };
      throw new CertificateParsingException(
          "x509: failed to parse " + label + " constraint " + quote(text));
    }
    return new Domain(kind, text);
  }

  private static Network network(byte[] value) throws CertificateParsingException {
    if (value.length != 8 && value.length != 32) {
      throw new CertificateParsingException(
          "x509: IP constraint contained value of length " + value.length);
    }
    int bytes = value.length / 2;
    byte[] address = Arrays.copyOf(value, bytes);
    BigInteger mask = new BigInteger(1, value, bytes, bytes);
    int prefixLength = mask.bitCount();
    if (prefixLength > 0 && mask.getLowestSetBit() != bytes * Byte.SIZE - prefixLength) {
      throw new CertificateParsingException(
          "x509: IP constraint contained invalid mask %x".formatted(mask));
    }
    String text = SubjectAltName.addressText(address) + "/" + prefixLength;
    return new Network(bytes, new BigInteger(1, address), prefixLength, text);
  }

  private static boolean isDomain(String text) {
    return !text.startsWith(".")
        && !text.endsWith(".")
        && !text.contains("..")
        && text.chars().allMatch(c -> c > ' ' && c <= '~');
  }

  /// Returns why the CA may not certify the names of a certificate below it; empty if it may.
  Optional<String> error(CertificateExtensions certificate) {
    long names = certificate.alternativeNames().map(List::size).orElse(0);
    if (names * (permitted.size() + excluded.size()) > MAX_COMPARISONS) {
      return Optional.of("too many names and constraints to compare");
    }
    return List.of(Kind.IP, Kind.DNS, Kind.URI, Kind.EMAIL).stream()
        .flatMap(kind -> certificate.names(kind).stream())
        .flatMap(name -> error(name).stream())
        .findFirst();
  }

  private Optional<String> error(SubjectAltName name) {
    String text = name.text();
    Optional<String> domain = domainOf(name.kind(), text);
    if (domain.isEmpty()) {
      return Optional.of(
          switch (name.kind()) {
            case DNS -> "x509: cannot parse dnsName " + quote(text);
            case EMAIL -> "cannot parse rfc822Name " + quote(text);
            case URI, IP -> "URI " + quote(text) + " cannot be matched against constraints";
          });
    }
    String described = label(name.kind()) + " " + quote(text);
    List<Subtree> allowed = permitted.stream().filter(tree -> tree.kind() == name.kind()).toList();
    if (!allowed.isEmpty()
        && allowed.stream().noneMatch(tree -> contains(tree, name, domain.get()))) {
      return Optional.of(described + " is not permitted by any constraint");
    }
    return excluded.stream()
        .filter(tree -> tree.kind() == name.kind())
        .filter(tree -> contains(tree, name, domain.get()) || wildcardCovers(domain.get(), tree))
        .findFirst()
        .map(tree -> described + " is excluded by constraint " + quote(tree.text()));
  }

  private static String label(Kind kind) {
    return switch (kind) {
      case DNS -> "DNS name";
      case EMAIL -> "email address";
      case IP -> "IP address";
      case URI -> "URI";
    };
  }

  /// Returns the domain in a name, in lower case; empty if the name cannot be constrained.
  private static Optional<String> domainOf(Kind kind, String text) {
    Optional<String> domain =
        switch (kind) {
          case DNS, IP -> Optional.of(text);
          case EMAIL ->
              text.indexOf('@') > 0
                  ? Optional.of(text.substring(text.lastIndexOf('@') + 1))
                  : Optional.empty();
          case URI -> hostOf(text);
        };
    return domain.filter(NameConstraints::isDomain).map(name -> name.toLowerCase(Locale.ROOT));
  }

  private static Optional<String> hostOf(String uri) {
    try {
      return Optional.of(GoUrl.parse(uri).hostname())
          .filter(host -> !host.isEmpty() && IpAddress.parse(host).isEmpty());
    } catch (GoUrl.Malformed e) {
      return Optional.empty();
    }
  }

  private static boolean contains(Subtree tree, SubjectAltName name, String domain) {
    if (tree instanceof Network network) {
      return network.contains(name.value().unsafeArray());
    }
    String base = tree.text().toLowerCase(Locale.ROOT);
    int at = base.lastIndexOf('@');
    if (tree.kind() == Kind.EMAIL && at >= 0) {
      String mailbox = name.text();
      return mailbox.equalsIgnoreCase(base) && mailbox.startsWith(tree.text().substring(0, at));
    }
    return base.isEmpty()
        || domain.equals(base)
        || domain.endsWith(base.startsWith(".") ? base : "." + base);
  }

  /// `*.example.com` is not within `a.example.com`, but is valid for it.
  private static boolean wildcardCovers(String domain, Subtree tree) {
    String base = tree.text().toLowerCase(Locale.ROOT);
    return domain.startsWith("*")
        && domain.contains(".")
        && base.contains(".")
        && domain.substring(domain.indexOf('.')).equals(base.substring(base.indexOf('.')));
  }
}
