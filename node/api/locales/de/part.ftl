### Parts of the node, as a failed one is named.

part-addresses = die Adressen anderer Knoten
part-admission = die Aufnahme ins Netz
part-control = die Steuerschnittstelle
part-disk = der Speicherplatz
part-files = die Dateien der Einträge
part-index = der Suchindex
part-log = das Protokoll
part-mail = der Versand von E-Mails
part-own_addresses = die veröffentlichten Adressen dieses Knotens
part-peer_memory = das Verzeichnis bekannter Knoten
part-renewal = die Erneuerung des eigenen Katalogs
part-storage = die Datenbank
