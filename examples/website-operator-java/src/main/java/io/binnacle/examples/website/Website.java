package io.binnacle.examples.website;

import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;

/// A page that is to be served.
@Group("example.com")
@Version("v1")
public class Website extends CustomResource<Website.Spec, Website.Status> implements Namespaced {
  public static class Spec {
    public String html;
  }

  public static class Status {
    /// The name of the ConfigMap that has the page.
    public String page;
  }
}
