package io.binnacle.clients.http;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/// Makes a SOCKS5 proxy connect to a server (RFC 1928 and 1929). The proxy resolves host names. The
/// JDK's own SOCKS client takes credentials only from an authenticator of the whole process.
final class Socks5Handshake {
  private static final int VERSION = 5;
  private static final int NO_AUTHENTICATION = 0;
  private static final int PASSWORD = 2;
  private static final int PASSWORD_VERSION = 1;
  private static final int CONNECT = 1;
  private static final int IPV4 = 1;
  private static final int HOST_NAME = 3;
  private static final int IPV6 = 4;
  private static final int MAX_TEXT_BYTES = 255;

  /// The reasons by reply code, from 1.
  private static final List<String> FAILURES =
      List.of(
          "general SOCKS server failure",
          "connection not allowed by ruleset",
          "network unreachable",
          "host unreachable",
          "connection refused",
          "TTL expired",
          "command not supported",
          "address type not supported");

  /// Without a buffer, because what follows the handshake belongs to the server.
  private final DataInputStream in;

  private final OutputStream out;

  private Socks5Handshake(Socket proxy) throws IOException {
    this.in = new DataInputStream(proxy.getInputStream());
    this.out = proxy.getOutputStream();
  }

  /// @param server the host, unresolved, and the port
  static void perform(Socket proxy, InetSocketAddress server, Optional<ProxyRoute.Login> login)
      throws IOException {
    Socks5Handshake handshake = new Socks5Handshake(proxy);
    try {
      handshake.authenticate(login);
      handshake.requestConnection(server);
      handshake.readReply();
    } catch (EOFException e) {
      throw failure("unexpected EOF");
    }
  }

  private void authenticate(Optional<ProxyRoute.Login> login) throws IOException {
    out.write(
        login.isPresent()
            ? new byte[] {VERSION, 2, NO_AUTHENTICATION, PASSWORD}
            : new byte[] {VERSION, 1, NO_AUTHENTICATION});
    readVersion();
    int method = in.readUnsignedByte();
    if (method == NO_AUTHENTICATION) {
      return;
    }
    if (method != PASSWORD || login.isEmpty()) {
      throw failure("no acceptable authentication methods");
    }
    ByteArrayOutputStream message = new ByteArrayOutputStream();
    message.write(PASSWORD_VERSION);
    addText(message, login.get().user());
    addText(message, login.get().password());
    message.writeTo(out);
    in.skipNBytes(1);
    if (in.readUnsignedByte() != 0) {
      throw failure("username/password authentication failed");
    }
  }

  private void requestConnection(InetSocketAddress server) throws IOException {
    ByteArrayOutputStream message = new ByteArrayOutputStream();
    message.writeBytes(new byte[] {VERSION, CONNECT, 0});
    String host = server.getHostString();
    try {
      byte[] address = InetAddress.ofLiteral(host).getAddress();
      message.write(address.length == 4 ? IPV4 : IPV6);
      message.writeBytes(address);
    } catch (IllegalArgumentException notAnAddress) {
      message.write(HOST_NAME);
      addText(message, host);
    }
    message.write(server.getPort() >> 8);
    message.write(server.getPort());
    message.writeTo(out);
  }

  private void readReply() throws IOException {
    readVersion();
    int code = in.readUnsignedByte();
    if (code != 0) {
      throw failure(code <= FAILURES.size() ? FAILURES.get(code - 1) : "unknown code: " + code);
    }
    in.skipNBytes(1);
    int addressBytes =
        switch (in.readUnsignedByte()) {
          case IPV4 -> 4;
          case IPV6 -> 16;
          case HOST_NAME -> in.readUnsignedByte();
          default -> throw failure("unknown address type");
        };
    in.skipNBytes(addressBytes + (long) Short.BYTES);
  }

  private void readVersion() throws IOException {
    int version = in.readUnsignedByte();
    if (version != VERSION) {
      throw failure("unexpected protocol version " + version);
    }
  }

  private static void addText(ByteArrayOutputStream message, String text) throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
    if (bytes.length > MAX_TEXT_BYTES) {
      throw failure("a host name, user name or password is longer than 255 bytes");
    }
    message.write(bytes.length);
    message.writeBytes(bytes);
  }

  private static ProtocolException failure(String reason) {
    return new ProtocolException("socks connect tcp: " + reason);
  }
}
