# Seed 556003684: a Recreate rollout with two active ReplicaSets is scaled, and stalls.
quiet: 400ms
steps:
  - {"do":"create","kind":"Node","with":{"metadata":{"labels":{"$NS/host":"a","$NS/zone":"east","disk":"ssd","rank":"1","topology.kubernetes.io/zone":"east"},"name":"$NS-a"},"status":{"allocatable":{"cpu":"4","memory":"8Gi","pods":"20"},"conditions":[{"status":"True","type":"Ready"}]}}}
  - {"do":"create","kind":"Deployment","with":{"metadata":{"name":"web"},"spec":{"replicas":2,"selector":{"matchExpressions":[{"key":"app","operator":"In","values":["web","www"]}]},"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"command":[],"image":"app:1","name":"main","resources":null,"workingDir":""}],"tolerations":[{"key":"team","operator":"Exists"}]}}}}}
  - {"do":"kubelet"}
  - {"do":"patch","kind":"Deployment","with":{"spec":{"template":{"spec":{"containers":[{"image":"broken","name":"main"}]}}}}}
  - {"do":"kubelet"}
  - {"do":"patch","kind":"Deployment","with":{"spec":{"strategy":{"rollingUpdate":null,"type":"Recreate"}}}}
  - {"do":"delete","kind":"Pod","pick":4,"with":{}}
  - {"do":"patch","kind":"Deployment","with":{"spec":{"replicas":1}}}
  - {"do":"exit","pick":4,"with":{"code":1}}
  - {"do":"patch","kind":"Deployment","with":{"spec":{"template":{"spec":{"containers":[{"image":"app:2","name":"main"}]}}}}}
  - {"do":"kubelet"}
