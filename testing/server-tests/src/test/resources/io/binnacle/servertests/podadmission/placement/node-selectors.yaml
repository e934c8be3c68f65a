podNodeSelectorPluginConfig:
  clusterDefaultNodeSelector: zone=west
  listed: "zone=west,disk=ssd"
