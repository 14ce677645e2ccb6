recover-added = added
recover-answered = { $answered } of { $asked } answered
recover-changed = changed
recover-check = If your key was stolen, this list may contain the thief's work. Leave entries out with --drop SLUG, or start from a backup from before the theft with --stolen --from FILE.
recover-cleared = all-clear given
recover-digits = check digits { $digits }
recover-done = Signed with new keys. Other counties learn of it once the node runs.
recover-dropped = Left out: { $slugs }
recover-entries =
    { $count ->
        [one] 1 entry to publish:
       *[other] { $count } entries to publish:
    }
recover-foreign = These changes were signed in your name, but not on this machine. After a restore, they are usually your own work since the backup:
recover-go-on = This catalog will be signed with a new key, and all earlier keys will stop counting. Sign it? [y/n]
recover-ignored = A newer catalog has these changes. They are undone, unless you name them with --keep SLUG. A withdrawn entry comes back only if your own copy has it; publish any other again:
recover-key =
    { $number ->
        [one]
            Never type this key on a machine that was broken into.
            Recovery key (8 groups):
       *[other] Recovery key of another sheet (8 groups):
    }
recover-mirrors = and { $count } from public lists; --dry-run --json lists all
recover-more = and { $count } more; --dry-run --json lists all
recover-network = Charter
recover-next = Next: { $command } · put the sheet back in the safe
recover-own = Did your county make this change? Press Enter if you do not know. "y all", "n all" and "? all" also answer further questions. [y/n]
recover-own-required = Did your county make this change? If not, your earlier copy is published, with any text that you have removed since. "y all" and "n all" also answer further questions. [y/n]
recover-own-vouch = Did your county give this vouch? If so, a membership may rest on it. If not, it may admit a false member. [y/n]
recover-peer-id = Peer id
recover-peers = Other nodes
recover-put-back = Was this machine put back to an earlier state, for example from a snapshot? [y/n]
recover-removed = removed
recover-set-aside = set aside
recover-source = Catalog
recover-source-file = from the file, signed { $day }
recover-source-home = from this machine, signed { $day }
recover-source-network = from other nodes, signed { $day }
recover-source-none = none was found; it starts empty
recover-source-trusted = from this machine, without the changes that it did not sign
recover-stolen = Did somebody else make any of them, with a stolen key? You are then asked about the changes one by one. [y/n]
recover-title = Recovery of { $name }
recover-unconfirmed = These changes stay, because that is safer for other counties. To undo one, name it with --revert SLUG:
recover-unerased = A newer catalog has erased these entries. They become public again, unless you leave them out with --drop SLUG:
recover-vouches = Your vouches for these publishers end: { $names }
recover-withdrawn = withdrawn ({ $reason })
