import com.sun.net.httpserver.HttpServer;

/// A change calendar to try the plugin with: `java Calendar.java PORT FROZEN-NAMESPACE`.
void main(String[] args) throws IOException {
  HttpServer server =
      HttpServer.create(new InetSocketAddress("127.0.0.1", Integer.parseInt(args[0])), 0);
  server.createContext(
      "/freeze",
      exchange -> {
        String query = Objects.toString(exchange.getRequestURI().getRawQuery(), "");
        if (List.of(query.split("&")).contains("namespace=" + args[1])) {
          exchange.sendResponseHeaders(423, 0);
          exchange.getResponseBody().write("sale until Monday".getBytes(StandardCharsets.UTF_8));
        } else {
          exchange.sendResponseHeaders(204, -1);
        }
        exchange.close();
      });
  server.start();
  IO.println("the calendar is ready at http://127.0.0.1:" + server.getAddress().getPort());
}
