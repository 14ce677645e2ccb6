# Der Knoten als Dienst von systemd.

service-status = { $state }: { $county }, verbundene Knoten: { $peers }, Einträge: { $entries }
