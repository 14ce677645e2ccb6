status-catalog = Catalog
status-charter = Charter
status-charter-advice =
    { $charter }; { $count ->
        [3] three are advised, so that none decides alone and none is indispensable
       *[other] five trustees of three Länder are advised
    }
status-charter-version = version { $version }, trustees: { $trustees }
status-county = County
status-current = Delivered
status-current-on =
    { $count ->
        [0] not confirmed by another node yet
        [one] to 1 other node
       *[other] to { $count } other nodes
    }
status-explained = Explanation: { $commands }
status-files = Files
status-files-count =
    { $sets ->
        [one] 1 release or attachment
       *[other] { $sets } releases and attachments
    } kept, { $damaged } damaged, { $none } unavailable
status-fine =
    { $count ->
        [one] 1 check is fine
       *[other] all { $count } checks are fine
    }
status-foreign = Heads signed elsewhere
status-head =
    revision { $seq }, { $entries ->
        [one] 1 own entry
       *[other] { $entries } own entries
    }, signed on { $issued }
status-head-none = nothing published yet
status-health = Health
status-inbox = Inbox
status-lapsed = Lapsed
status-lapsed-names = too few vouches, entries hidden: { $names }
status-members = Members
status-members-count = { $admitted } admitted, { $pending } pending
status-members-trouble = { $admitted } admitted, { $pending } pending, { $disputed } disputed
status-network = Network
status-peers =
    { $connected ->
        [one] 1 peer
       *[other] { $connected } peers
    }
status-peers-cut-off = no other member is connected
status-peers-serverless = connects when you publish or sync
status-peers-stopped = not connected, because the node is not running
status-program = Program
status-proposals = Proposals
status-proposals-waiting = { $count } not yet published
status-publishing = Publishing
status-publishing-reader = needs an identity
status-reader = reader without an identity
status-reader-program = kreisnetz { $version }
status-replica = Stored
status-replica-never =
    { $entries ->
        [one] 1 entry
       *[other] { $entries } entries
    } of { $publishers ->
        [one] 1 publisher
       *[other] { $publishers } publishers
    }, not reconciled since the start
status-replica-reader = entries: { $entries }, catalogs: { $publishers }
status-replica-reconciled =
    { $entries ->
        [one] 1 entry
       *[other] { $entries } entries
    } of { $publishers ->
        [one] 1 publisher
       *[other] { $publishers } publishers
    }, reconciled { $ago }
status-serverless = kreisnetz { $version }, without a server
status-silent = Silent
status-silent-names =
    { $count ->
        [one] 1 member
       *[other] { $count } members
    }, last heard of: { $names }
status-sole-trustee = Admission
status-sole-trustee-decides = { $name } alone can admit members, and expel those that only it vouches for
status-state = State
status-state-degraded = degraded
status-state-not-ready = not ready
status-state-ready = ready
status-stopped = kreisnetz { $version }, not running
status-synced = Last sync
status-synced-command = { $ago } (by a command)
status-synced-never = none yet
status-unread =
    { $count ->
        [one] 1 unread message
       *[other] { $count } unread messages
    }
status-up-days =
    kreisnetz { $version }, up { $count ->
        [one] 1 day
       *[other] { $count } days
    }
status-up-hours = kreisnetz { $version }, up { $count } h
status-up-minutes = kreisnetz { $version }, up { $count } min
status-up-seconds = kreisnetz { $version }, up { $count } s
status-vouches = Vouchers
status-vouches-few = { $count }; { $advised } are advised: ask more counties to vouch
