package io.binnacle.examples.webapp;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.CRUDKubernetesDependentResource;
import java.util.Map;

/// The Deployment of a WebApp. The SDK applies it and sets its owner reference.
public class WebAppDeployment extends CRUDKubernetesDependentResource<Deployment, WebApp> {
  @Override
  protected Deployment desired(WebApp app, Context<WebApp> context) {
    Map<String, String> labels = Map.of("app", app.getMetadata().getName());
    return new DeploymentBuilder()
        .withNewMetadata()
        .withName(app.getMetadata().getName())
        .withNamespace(app.getMetadata().getNamespace())
        .endMetadata()
        .withNewSpec()
        .withReplicas(app.getSpec().replicas())
        .withNewSelector()
        .withMatchLabels(labels)
        .endSelector()
        .withNewTemplate()
        .withNewMetadata()
        .withLabels(labels)
        .endMetadata()
        .withNewSpec()
        .addNewContainer()
        .withName("app")
        .withImage(app.getSpec().image())
        .endContainer()
        .endSpec()
        .endTemplate()
        .endSpec()
        .build();
  }
}
