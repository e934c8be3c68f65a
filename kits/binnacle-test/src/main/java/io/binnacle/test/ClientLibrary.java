package io.binnacle.test;

import io.binnacle.embedded.ControlPlaneException;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.kubernetes.client.openapi.ApiClient;
import java.io.IOException;
import java.io.StringReader;
import java.util.Optional;
import java.util.stream.Stream;
import okhttp3.OkHttpClient;

/// The client libraries whose clients tests can have as parameters. Both are optional: this enum
/// can be loaded without them, since only the nested class of a library uses its classes.
enum ClientLibrary {
  FABRIC8("io.fabric8.kubernetes.client.KubernetesClient") {
    @Override
    Object connect(ControlPlane controlPlane) {
      return Fabric8.connect(controlPlane);
    }

    @Override
    void disconnect(Object client) {
      Fabric8.disconnect(client);
    }
  },
  OFFICIAL("io.kubernetes.client.openapi.ApiClient") {
    @Override
    Object connect(ControlPlane controlPlane) {
      return Official.connect(controlPlane);
    }

    @Override
    void disconnect(Object client) {
      Official.disconnect(client);
    }
  };

  private final String type;

  ClientLibrary(String type) {
    this.type = type;
  }

  /// Returns the library whose client is of this type.
  static Optional<ClientLibrary> of(Class<?> type) {
    return Stream.of(values()).filter(library -> library.type.equals(type.getName())).findFirst();
  }

  /// Returns a client.
  abstract Object connect(ControlPlane controlPlane);

  /// Ends a client's requests and connections.
  abstract void disconnect(Object client);

  private static final class Fabric8 {
    static Object connect(ControlPlane controlPlane) {
      // The setters are the same in all versions; the builder's methods are not.
      Config config = Config.fromKubeconfig(controlPlane.kubeconfig());
      // In this client, variables like KUBERNETES_MASTER and HTTPS_PROXY override the kubeconfig.
      // They must not connect a test to another cluster.
      config.setMasterUrl(controlPlane.url().toString());
      config.setHttpProxy(null);
      config.setHttpsProxy(null);
      // Other clients use this namespace if the kubeconfig names none.
      config.setNamespace("default");
      return new KubernetesClientBuilder().withConfig(config).build();
    }

    static void disconnect(Object client) {
      ((KubernetesClient) client).close();
    }
  }

  private static final class Official {
    static Object connect(ControlPlane controlPlane) {
      try {
        return io.kubernetes.client.util.Config.fromConfig(
            new StringReader(controlPlane.kubeconfig()));
      } catch (IOException e) {
        throw new ControlPlaneException("cannot connect the Kubernetes client: " + e, e);
      }
    }

    static void disconnect(Object client) {
      OkHttpClient http = ((ApiClient) client).getHttpClient();
      http.dispatcher().cancelAll();
      http.connectionPool().evictAll();
    }
  }
}
