package io.binnacle.clients.http;

import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.security.cert.CertificateException;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/// Gives network errors the messages of Go's `net` and `crypto/tls`, which clients of
/// kube-apiserver know.
final class GoNetworkErrors {
  private static final Pattern ALERT = Pattern.compile("Received fatal alert: (\\w+)");
  private static final Pattern NOT_TLS = Pattern.compile("(?i)unsupported or unrecognized SSL.*");

  private GoNetworkErrors() {}

  /// An error while connecting.
  ///
  /// @param address the address with the port, e.g. `10.0.0.1:80`
  static OutboundException dialError(String address, IOException failure) {
    return OutboundException.whileConnecting(
        "dial tcp " + address + ": " + connectMessage(failure), failure);
  }

  private static String connectMessage(IOException failure) {
    String text = String.valueOf(failure.getMessage()).toLowerCase(Locale.ROOT);
    if (failure instanceof SocketTimeoutException) {
      return "i/o timeout";
    }
    if (failure instanceof NoRouteToHostException || text.contains("no route to host")) {
      return "connect: no route to host";
    }
    if (text.contains("network is unreachable")) {
      return "connect: network is unreachable";
    }
    if (failure instanceof ConnectException && text.contains("refused")) {
      return "connect: connection refused";
    }
    return "connect: " + text;
  }

  static OutboundException lookupError(String host, IOException failure) {
    return OutboundException.whileConnecting(
        "dial tcp: lookup " + host + ": no such host", failure);
  }

  static OutboundException handshakeError(IOException failure) {
    return OutboundException.whileConnecting(handshakeMessage(failure), failure);
  }

  private static String handshakeMessage(IOException failure) {
    if (failure instanceof SocketTimeoutException) {
      return "net/http: TLS handshake timeout";
    }
    String text = String.valueOf(failure.getMessage());
    Matcher alert = ALERT.matcher(text);
    if (alert.find()) {
      return "remote error: tls: " + alert.group(1).replace('_', ' ');
    }
    if (failure instanceof SSLException && NOT_TLS.matcher(text).matches()) {
      return "http: server gave HTTP response to HTTPS client";
    }
    // The TLS libraries wrap the errors of `ServerCertificateChain`, which already have Go's words.
    return failure.getCause() instanceof CertificateException rejected
        ? String.valueOf(rejected.getMessage())
        : messageOf(failure);
  }

  /// An error on an open connection.
  static OutboundException exchangeError(IOException failure) {
    return OutboundException.afterConnecting(messageOf(failure), failure);
  }

  /// An error in the middle of a response's body.
  static OutboundException bodyError(IOException failure) {
    return failure instanceof EOFException
        ? OutboundException.afterConnecting("unexpected EOF", failure)
        : exchangeError(failure);
  }

  private static String messageOf(IOException failure) {
    String text = String.valueOf(failure.getMessage());
    Matcher alert = ALERT.matcher(text);
    if (alert.find()) {
      return "remote error: tls: " + alert.group(1).replace('_', ' ');
    }
    if (failure instanceof SocketTimeoutException) {
      return "net/http: timeout awaiting response headers";
    }
    if (failure instanceof EOFException || text.contains("terminated the handshake")) {
      return "EOF";
    }
    String small = text.toLowerCase(Locale.ROOT);
    if (small.contains("connection reset")) {
      return "read: connection reset by peer";
    }
    return small.contains("broken pipe") ? "write: broken pipe" : text;
  }
}
