# Seed 775375444: pausing a Recreate rollout without history deletes the ReplicaSet that it scales up.
quiet: 400ms
steps:
  - {"do":"create","kind":"Node","with":{"metadata":{"labels":{"$NS/host":"a","$NS/zone":"east","disk":"ssd","rank":"1","topology.kubernetes.io/zone":"east"},"name":"$NS-a","resourceVersion":""},"status":{"allocatable":{"cpu":"4","memory":"8Gi","pods":"20"},"conditions":[{"status":"True","type":"Ready"}]}}}
  - {"do":"create","kind":"Deployment","with":{"metadata":{"name":"web","resourceVersion":""},"spec":{"progressDeadlineSeconds":2100000000,"replicas":4,"revisionHistoryLimit":0,"selector":{"matchLabels":{"app":"web"}},"template":{"metadata":{"annotations":{"note":"first"},"labels":{"app":"web"}},"spec":{"containers":[{"image":"app:1","name":"main","resources":{"requests":{"cpu":"0.100","memory":"64Mi"}}}],"overhead":{}}}}}}
  - {"do":"kubelet"}
  - {"do":"patch","kind":"ReplicaSet","pick":4,"with":{"metadata":{"labels":{"app":"web"}}}}
  - {"do":"patch","kind":"Deployment","with":{"spec":{"strategy":{"rollingUpdate":null,"type":"Recreate"}}}}
  - {"do":"patch","kind":"Deployment","with":{"spec":{"template":{"spec":{"containers":[{"name":"main","resources":{"requests":{"cpu":"100m","memory":"67108864"}}}]}}}}}
  - {"do":"kubelet"}
  - {"do":"kubelet"}
  - {"do":"patch","kind":"Deployment","with":{"spec":{"template":{"spec":{"containers":[{"image":"app:1","name":"main"}]}}}}}
  - {"do":"patch","kind":"Deployment","with":{"spec":{"template":{"spec":{"containers":[{"image":"app:2","name":"main"}]}}}}}
  - {"do":"patch","kind":"Deployment","with":{"spec":{"template":{"spec":{"containers":[{"image":"app:3","name":"main"}]}}}}}
  - {"do":"patch","kind":"Deployment","with":{"spec":{"paused":true}}}
  - {"do":"patch","kind":"Deployment","with":{"spec":{"replicas":5}}}
  - {"do":"patch","kind":"Deployment","with":{"spec":{"template":{"spec":{"containers":[{"image":"app:2","name":"main"}]}}}}}
