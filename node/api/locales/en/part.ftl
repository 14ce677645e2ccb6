### Parts of the node, as a failed one is named.

part-addresses = addresses of other nodes
part-admission = admission to the network
part-control = the connection for commands
part-disk = disk space
part-files = files of assets
part-index = the search index
part-log = log
part-mail = mail delivery
part-own_addresses = this node's published addresses
part-peer_memory = memory of other nodes
part-renewal = renewal of your own catalog
part-storage = the store
