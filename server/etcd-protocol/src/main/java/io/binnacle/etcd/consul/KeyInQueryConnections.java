package io.binnacle.etcd.consul;

import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.internal.HttpConnection;

/// Creates HTTP/1.1 connections that read `/v1/kv/KEY?QUERY` as `/v1/kv/?KEY?QUERY`. A key may have
/// any bytes, but no setting lets Jetty accept a path with `%00` or with too many `..` segments.
final class KeyInQueryConnections extends HttpConnectionFactory {
  KeyInQueryConnections(HttpConfiguration settings) {
    super(settings);
  }

  @Override
  public Connection newConnection(Connector connector, EndPoint endPoint) {
    HttpConnection connection =
        new HttpConnection(getHttpConfiguration(), connector, endPoint) {
          @Override
          protected HttpStreamOverHTTP1 newHttpStream(
              String method, String target, HttpVersion version) {
            return super.newHttpStream(
                method, target.replaceFirst(ConsulRoutes.PATH, "$0?"), version);
          }
        };
    return configure(connection, connector, endPoint);
  }
}
