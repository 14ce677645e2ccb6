# The node as a service of systemd.

service-status = { $state }: { $county }, connected nodes: { $peers }, entries: { $entries }
