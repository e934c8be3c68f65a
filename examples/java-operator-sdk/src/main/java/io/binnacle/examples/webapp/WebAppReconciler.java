package io.binnacle.examples.webapp;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.Workflow;
import io.javaoperatorsdk.operator.api.reconciler.dependent.Dependent;

/// Keeps a Deployment for each WebApp, and reports how many of its pods are ready.
@Workflow(dependents = @Dependent(type = WebAppDeployment.class))
public class WebAppReconciler implements Reconciler<WebApp> {
  @Override
  public UpdateControl<WebApp> reconcile(WebApp app, Context<WebApp> context) {
    int ready =
        context
            .getSecondaryResource(Deployment.class)
            .map(Deployment::getStatus)
            .map(DeploymentStatus::getReadyReplicas)
            .orElse(0);

    // The SDK uses server-side apply, so the patch has only the fields that this reconciler owns.
    WebApp patch = new WebApp();
    patch.setMetadata(
        new ObjectMetaBuilder()
            .withName(app.getMetadata().getName())
            .withNamespace(app.getMetadata().getNamespace())
            .build());
    patch.setStatus(new WebApp.Status(ready));
    return UpdateControl.patchStatus(patch);
  }
}
